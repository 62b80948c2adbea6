package io.flotilla.metrics;

import io.flotilla.cluster.ClusterView;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Shows the way by which this node sends its frequent messages to each other node. */
public final class LinkGauge {
  private final MultiGauge gauge;
  private final Function<String, Optional<Boolean>> isLinked;

  /** {@code isLinked} takes the address of a node, and is empty if this node has not sent to it recently. */
  public LinkGauge(MeterRegistry registry, Function<String, Optional<Boolean>> isLinked) {
    this.isLinked = isLinked;
    this.gauge = MultiGauge.builder("flotilla.node.link.missing")
        .description("1 if this node sends to a node over remoting because it has no link, otherwise 0").register(registry);
  }

  /** Gives each node of the view a row. */
  public void show(ClusterView view) {
    List<Row<?>> rows = new ArrayList<>();
    view.addresses().forEach((node, address) ->
        rows.add(Row.of(Tags.of("node", node), () -> isLinked.apply(address).orElse(true) ? 0 : 1)));
    gauge.register(rows, true);
  }
}
