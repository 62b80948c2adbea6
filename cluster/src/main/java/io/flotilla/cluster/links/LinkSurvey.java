package io.flotilla.cluster.links;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.Reachability;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** The way by which each node sends its frequent messages to each other one. Nodes that do not answer are left out. */
public record LinkSurvey(List<Pair> pairs) {
  public static final String LINK = "link";
  public static final String REMOTING = "remoting";

  private static final Duration ASK_LIMIT = Duration.ofMillis(500);

  /** {@code way} is {@link #LINK} or {@link #REMOTING}. */
  public record Pair(String from, String to, String way) {}

  public LinkSurvey {
    pairs = List.copyOf(pairs);
  }

  /** Asks the nodes of the view that are reachable. */
  public static CompletionStage<LinkSurvey> gather(ActorSystem<?> system, ClusterView view, Reachability reachability) {
    SortedMap<String, String> nodes = new TreeMap<>(view.addresses());
    nodes.values().removeIf(address -> !reachability.isReachable(address));
    return Asks.gather(nodes.keySet().stream().map(node -> pairsOf(system, node, nodes)))
        .thenApply(pairs -> new LinkSurvey(pairs.stream().flatMap(List::stream).toList()));
  }

  private static CompletionStage<List<Pair>> pairsOf(ActorSystem<?> system, String from, SortedMap<String, String> nodes) {
    return LinkProtocol.ask(system, nodes.get(from), ASK_LIMIT).thenApply(answer -> {
      Map<String, Boolean> isLinked = answer.isPresent() ? answer.get().isLinked() : Map.of();
      return nodes.entrySet().stream().filter(to -> isLinked.containsKey(to.getValue()))
          .map(to -> new Pair(from, to.getKey(), isLinked.get(to.getValue()) ? LINK : REMOTING)).toList();
    });
  }
}
