package io.flotilla.metrics;

import io.flotilla.cluster.Background;
import io.flotilla.cluster.Reachability;
import io.flotilla.cluster.placement.ChunkSurvey;
import io.flotilla.cluster.placement.PlanStep;
import io.flotilla.cluster.placement.Tolerance;
import io.flotilla.cluster.planner.ChunkMeter;
import io.flotilla.cluster.planner.Overview;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gauges of what the planner sees. Only the node with the active planner has them. Otherwise an alert could fire on outdated values. */
public final class PlacementGauges {
  private final Map<MultiGauge, Function<Overview, Stream<Row<?>>>> gauges = new LinkedHashMap<>();
  private final ChunkMeter meter;
  /** The latest answer since a node began to drain. The planner must not wait for it, so it may be a round old. */
  private volatile ChunkSurvey chunks = ChunkSurvey.UNKNOWN;

  public PlacementGauges(MeterRegistry registry, Reachability reachability, ChunkMeter meter) {
    this.meter = meter;
    add(registry, "groups.underreplicated", "groups with too few voters that have caught up",
        overview -> count(groups(overview).filter(overview.survey()::isUnderreplicated)));
    add(registry, "groups.leaderless", "groups without a leader",
        overview -> count(groups(overview).filter(group -> overview.survey().leaderOf(group).isEmpty())));
    add(registry, "balance.planned", "changes that start now or wait for their turn",
        overview -> count(overview.plan().steps().stream().filter(step -> !step.isWaiting())));
    add(registry, "balance.waiting", "changes that are in progress or not possible yet",
        overview -> count(overview.plan().steps().stream().filter(PlanStep::isWaiting)));
    add(registry, "node.state", "1 for the state that a node is in", overview -> overview.survey().registry().currentNodes().stream()
        .map(node -> Row.of(Tags.of("node", node.id(),
            "state", overview.survey().labelOf(node, reachability.isReachable(node.address()), chunks)), 1)));
    add(registry, "node.needed", "groups that would have no majority without a working node", PlacementGauges::neededNodes);
    add(registry, "node.free.bytes", "how much more state a node can take; 0 if its disk is full",
        overview -> overview.survey().reports().entrySet().stream().map(node -> Row.of(Tags.of("node", node.getKey()), node.getValue().freeBytes())));
  }

  /** Replaces the values of all gauges. Without an overview, they disappear. */
  public void show(Optional<Overview> overview) {
    overview.map(known -> known.survey().registry()).filter(PlacementGauges::hasDrain).ifPresentOrElse(
        registry -> Background.watch("The count of chunks", meter.measure(registry).thenAccept(measured -> chunks = measured)),
        () -> chunks = ChunkSurvey.UNKNOWN);
    gauges.forEach((gauge, rows) -> gauge.register(overview.stream().flatMap(rows).toList(), true));
  }

  private static Stream<Row<?>> neededNodes(Overview overview) {
    Map<String, Long> counts = groups(overview).map(group -> Tolerance.of(overview.survey(), group))
        .flatMap(group -> group.upToDate().stream().filter(group::needs))
        .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    return overview.survey().reports().keySet().stream().map(node -> Row.of(Tags.of("node", node), counts.getOrDefault(node, 0L)));
  }

  private static boolean hasDrain(Registry registry) {
    return registry.currentNodes().stream().anyMatch(node -> node.state() == NodeState.DRAINING);
  }

  private void add(MeterRegistry registry, String name, String description, Function<Overview, Stream<Row<?>>> rows) {
    gauges.put(MultiGauge.builder("flotilla." + name).description(description).register(registry), rows);
  }

  private static Stream<GroupEntry> groups(Overview overview) {
    return overview.survey().registry().groups().values().stream();
  }

  private static Stream<Row<?>> count(Stream<?> things) {
    return Stream.of(Row.of(Tags.empty(), things.count()));
  }
}
