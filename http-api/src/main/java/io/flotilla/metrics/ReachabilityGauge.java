package io.flotilla.metrics;

import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.Reachability;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;

/** Shows which nodes this node can reach. Every node has this gauge, so it also shows a cut between two of them. */
public final class ReachabilityGauge {
  private final MultiGauge gauge;
  private final Reachability reachability;

  public ReachabilityGauge(MeterRegistry registry, Reachability reachability) {
    this.reachability = reachability;
    this.gauge = MultiGauge.builder("flotilla.node.reachable")
        .description("1 if this node's failure detector can reach a node, otherwise 0").register(registry);
  }

  /** Gives each node of the view a row. */
  public void show(ClusterView view) {
    gauge.register(view.addresses().entrySet().stream().<Row<?>>map(node ->
        Row.of(Tags.of("node", node.getKey()), () -> reachability.isReachable(node.getValue()) ? 1 : 0)).toList(), true);
  }
}
