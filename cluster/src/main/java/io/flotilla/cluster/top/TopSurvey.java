package io.flotilla.cluster.top;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.NodeHealth;
import io.flotilla.cluster.top.TopProtocol.Busiest;
import io.flotilla.cluster.top.TopProtocol.GetBusiest;
import io.flotilla.traffic.Usage;
import io.flotilla.traffic.Usage.Dimension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The busiest clients and keys of the last minute, added up over the nodes. Only the totals are always exact.
 *
 * @param windows by node that has answered, the time that its rows cover
 * @param unaskedNodes all other nodes before the upgrade to level 5 is finished. An older program could not read the question
 * @param rows with escaped names. Within each dimension, the busiest is first
 */
public record TopSurvey(SortedMap<String, Duration> windows, List<String> silentNodes, List<String> unaskedNodes,
    List<Usage> rows) {
  /** Longer than that of other surveys, because the overloaded nodes matter most. */
  private static final Duration ASK_LIMIT = Duration.ofSeconds(2);

  private record Answer(String node, Optional<Busiest> busiest) {}

  /** From now on, the node answers surveys. Call this while the node starts. */
  public static void serve(NodeContext node) {
    node.spawnSlow(Behaviors.<GetBusiest>receiveMessage(question -> {
      question.replyTo().tell(Busiest.of(NodeHealth.requestsOf(node).lastMinute(), question.ranking()));
      return Behaviors.same();
    }), TopProtocol.NAME);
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
    ActorRef<GetBusiest> other = node.actors().service(address, TopProtocol.NAME);
    return Asks.<GetBusiest, Busiest>maybeAsk(node.system(), other, replyTo -> new GetBusiest(ranking, replyTo), ASK_LIMIT)
        .thenApply(busiest -> new Answer(id, busiest));
  }

  private static TopSurvey of(List<Answer> answers, List<String> unasked, Ranking ranking, int limit) {
    SortedMap<String, Duration> windows = new TreeMap<>();
    List<String> silent = new ArrayList<>();
    List<Usage> rows = new ArrayList<>();
    for (Answer answer : answers) {
      if (answer.busiest.isPresent()) {
        windows.put(answer.node, answer.busiest.get().window());
        rows.addAll(answer.busiest.get().rows());
      } else {
        silent.add(answer.node);
      }
    }
    return new TopSurvey(windows, silent, unasked, ranking.select(Usage.sum(rows), limit));
  }

  public List<Usage> rowsOf(Dimension dimension) {
    return rows.stream().filter(row -> row.dimension() == dimension).toList();
  }
}
