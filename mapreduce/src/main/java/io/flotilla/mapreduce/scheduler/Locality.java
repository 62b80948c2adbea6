package io.flotilla.mapreduce.scheduler;

import io.flotilla.mapreduce.job.InputSplit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Pairs the map tasks of one job with nodes that store their input (§3.4 of the paper). */
final class Locality {
  /** The node stores this share of the task's objects. */
  record Match(int task, String node, double share) {}

  /** By task. */
  private final List<List<Match>> matches;
  private final PhaseRecord map;

  Locality(Stage.Running job) {
    List<InputSplit> splits = job.plan().splits();
    this.matches = IntStream.range(0, splits.size()).mapToObj(task -> matchesOf(task, splits.get(task))).toList();
    this.map = job.map();
  }

  private static List<Match> matchesOf(int task, InputSplit split) {
    double total = (double) split.objectBytes();
    return split.bytesByNode().entrySet().stream().map(node -> new Match(task, node.getKey(), node.getValue() / total)).toList();
  }

  /**
   * Chooses the largest share, and then the node with the most free slots. Among equals, it saves work for the nodes that
   * have little local input left. Otherwise these would have to read from others towards the end.
   *
   * @return empty if no free node stores input of an idle task. The node where a task has last failed does not count
   */
  Optional<Match> best(List<Integer> idleTasks, Map<String, Integer> freeSlots, Predicate<Match> allowed) {
    List<Match> open = idleTasks.stream().flatMap(task -> matches.get(task).stream()).toList();
    Map<String, Double> supply = open.stream().collect(Collectors.groupingBy(Match::node, Collectors.summingDouble(Match::share)));
    return open.stream()
        .filter(match -> freeSlots.containsKey(match.node()) && !match.node().equals(map.failure(match.task()).lastNode()))
        .filter(allowed)
        .min(Comparator.<Match>comparingDouble(match -> -match.share())
            .thenComparingInt(match -> -freeSlots.get(match.node()))
            .thenComparingDouble(match -> supply.get(match.node()))
            .thenComparingDouble(match -> scarcityOf(match.task(), supply)));
  }

  /** How much of their remaining local work the nodes lose with this task. */
  private double scarcityOf(int task, Map<String, Double> supply) {
    return matches.get(task).stream().mapToDouble(match -> match.share() / supply.get(match.node())).sum();
  }
}
