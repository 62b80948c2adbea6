package io.flotilla.cluster.top;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.NodeHealth;
import io.flotilla.cluster.throttle.Waits;
import io.flotilla.cluster.top.TopProtocol.Busiest;
import io.flotilla.cluster.top.TopProtocol.GetBusiest;
import io.flotilla.cluster.top.TopProtocol.GetTraffic;
import io.flotilla.cluster.top.TopProtocol.Question;
import io.flotilla.cluster.top.TopProtocol.Traffic;
import io.flotilla.traffic.Usage;
import io.flotilla.traffic.Usage.Dimension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The busiest clients and keys of the last minute, added up over the nodes. Only the totals are always exact.
 *
 * @param windows by node that has answered, the time that its rows cover
 * @param unaskedNodes all other nodes before the upgrade to level 5 is finished. An older program could not read the question
 * @param rows with escaped names. Within each dimension, the busiest is first
 * @param throttled the longest waits first. Below level 6, it has only those at this node
 */
public record TopSurvey(SortedMap<String, Duration> windows, List<String> silentNodes, List<String> unaskedNodes,
    List<Usage> rows, List<Waits> throttled) {
  /** Longer than that of other surveys, because the overloaded nodes matter most. */
  private static final Duration ASK_LIMIT = Duration.ofSeconds(2);

  private record Answer(String node, Optional<Traffic> traffic) {}

  /** From now on, the node answers surveys. Call this while the node starts. */
  public static void serve(NodeContext node) {
    node.spawnSlow(Behaviors.<Question>receiveMessage(question -> {
      switch (question) {
        case GetBusiest(var ranking, var replyTo) -> replyTo.tell(trafficOf(node, ranking).busiest());
        case GetTraffic(var ranking, var replyTo) -> replyTo.tell(trafficOf(node, ranking));
      }
      return Behaviors.same();
    }), TopProtocol.NAME);
  }

  private static Traffic trafficOf(NodeContext node, Ranking ranking) {
    Stream<Waits> waits = NodeHealth.throttlesOf(node).lastMinute().filter(row -> ranking.includes(row.port()));
    return new Traffic(Busiest.of(NodeHealth.requestsOf(node).lastMinute(), ranking), Waits.longest(waits, TopProtocol.MAX_ROWS));
  }

  /** The limit applies only to the sums, because a client that spreads its requests may be the busiest on no single node. */
  public static CompletionStage<TopSurvey> gather(NodeContext node, Ranking ranking, int limit) {
    String self = node.self().id();
    TreeMap<String, String> addresses = new TreeMap<>(node.directory().latest().addresses());
    addresses.put(self, node.self().address());
    List<String> unasked = node.folderLevel() >= TopProtocol.LEVEL ? List.of()
        : addresses.keySet().stream().filter(id -> !id.equals(self)).toList();
    unasked.forEach(addresses::remove);
    return Asks.gather(addresses.keySet().stream().map(id -> ask(node, id, addresses.get(id), ranking)))
        .thenApplyAsync(answers -> of(answers, unasked, ranking, limit), node.system().executionContext());
  }

  private static CompletionStage<Answer> ask(NodeContext node, String id, String address, Ranking ranking) {
    ActorRef<Question> other = node.actors().service(address, TopProtocol.NAME);
    if (node.folderLevel() >= TopProtocol.THROTTLED_LEVEL || id.equals(node.self().id())) {
      return Asks.<Question, Traffic>maybeAsk(node.system(), other, replyTo -> new GetTraffic(ranking, replyTo), ASK_LIMIT)
          .thenApply(traffic -> new Answer(id, traffic));
    }
    return Asks.<Question, Busiest>maybeAsk(node.system(), other, replyTo -> new GetBusiest(ranking, replyTo), ASK_LIMIT)
        .thenApply(busiest -> new Answer(id, busiest.map(only -> new Traffic(only, List.of()))));
  }

  private static TopSurvey of(List<Answer> answers, List<String> unasked, Ranking ranking, int limit) {
    SortedMap<String, Duration> windows = new TreeMap<>();
    List<String> silent = new ArrayList<>();
    List<Usage> rows = new ArrayList<>();
    List<Waits> waits = new ArrayList<>();
    for (Answer answer : answers) {
      if (answer.traffic.isPresent()) {
        windows.put(answer.node, answer.traffic.get().busiest().window());
        rows.addAll(answer.traffic.get().busiest().rows());
        waits.addAll(answer.traffic.get().throttled());
      } else {
        silent.add(answer.node);
      }
    }
    return new TopSurvey(windows, silent, unasked, ranking.select(Usage.sum(rows), limit), Waits.longest(waits.stream(), limit));
  }

  public List<Usage> rowsOf(Dimension dimension) {
    return rows.stream().filter(row -> row.dimension() == dimension).toList();
  }
}
