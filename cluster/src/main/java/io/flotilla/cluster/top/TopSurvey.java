package io.flotilla.cluster.top;

import io.flotilla.cluster.NodeAnswer;
import io.flotilla.cluster.NodeQuestions.Target;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.throttle.Waits;
import io.flotilla.cluster.top.TopProtocol.Busiest;
import io.flotilla.cluster.top.TopProtocol.GetTraffic;
import io.flotilla.cluster.top.TopProtocol.Traffic;
import io.flotilla.codec.Level;
import io.flotilla.traffic.Usage;
import io.flotilla.traffic.Usage.Dimension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The busiest clients and keys of the last minute, added up over the nodes. Only the totals are always exact.
 *
 * @param windows by node that has answered, the time that its rows cover
 * @param unaskedNodes all other nodes below the floor. An older program could not read the question
 * @param rows with escaped names. Within each dimension, the busiest is first
 * @param throttled the longest waits first
 */
public record TopSurvey(SortedMap<String, Duration> windows, List<String> silentNodes, List<String> unaskedNodes,
    List<Usage> rows, List<Waits> throttled) {
  /** Longer than that of other surveys, because the overloaded nodes matter most. */
  private static final Duration ASK_LIMIT = Duration.ofSeconds(2);
  private static final Target<GetTraffic, Traffic> TRAFFIC = Target.since(Level.FLOOR, TopProtocol.NAME, ASK_LIMIT);

  /** From now on, the node answers surveys. Call this while the node starts. */
  public static void serve(NodeContext node) {
    node.spawnSlow(Behaviors.<GetTraffic>receiveMessage(question -> {
      question.replyTo().tell(trafficOf(node, question.ranking()));
      return Behaviors.same();
    }), TopProtocol.NAME);
  }

  private static Traffic trafficOf(NodeContext node, Ranking ranking) {
    Stream<Waits> waits = node.throttles().lastMinute().filter(row -> ranking.includes(row.port()));
    return new Traffic(Busiest.of(node.requests().lastMinute(), ranking), Waits.longest(waits, TopProtocol.MAX_ROWS));
  }

  /** The limit applies only to the sums, because a client that spreads its requests may be the busiest on no single node. */
  public static CompletionStage<TopSurvey> gather(NodeContext node, Ranking ranking, int limit) {
    return node.questions().askAll(TRAFFIC, replyTo -> new GetTraffic(ranking, replyTo))
        .thenApplyAsync(answers -> of(answers, ranking, limit), node.system().executionContext());
  }

  private static TopSurvey of(SortedMap<String, NodeAnswer<Traffic>> answers, Ranking ranking, int limit) {
    SortedMap<String, Duration> windows = new TreeMap<>();
    List<String> silent = new ArrayList<>();
    List<String> unasked = new ArrayList<>();
    List<Usage> rows = new ArrayList<>();
    List<Waits> waits = new ArrayList<>();
    answers.forEach((id, answer) -> {
      switch (answer) {
        case NodeAnswer.Answered<Traffic>(var traffic) -> {
          windows.put(id, traffic.busiest().window());
          rows.addAll(traffic.busiest().rows());
          waits.addAll(traffic.throttled());
        }
        case NodeAnswer.Silent<Traffic> _ -> silent.add(id);
        case NodeAnswer.TooOld<Traffic> _ -> unasked.add(id);
      }
    });
    return new TopSurvey(windows, silent, unasked, ranking.select(Usage.sum(rows), limit), Waits.longest(waits.stream(), limit));
  }

  public List<Usage> rowsOf(Dimension dimension) {
    return rows.stream().filter(row -> row.dimension() == dimension).toList();
  }
}
