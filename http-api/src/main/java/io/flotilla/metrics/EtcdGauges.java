package io.flotilla.metrics;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.etcd.store.EtcdReply.State;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToLongFunction;

/** Metrics of this node's replica of etcd's keys. A node without one has none. Thread-safe. */
public final class EtcdGauges implements GaugeRefresh {
  private static final Duration LIMIT = Duration.ofMillis(250);

  private final MeterRegistry registry;
  private final EtcdGroup group;
  private final AtomicReference<State> latest = new AtomicReference<>();
  private List<Meter> meters = List.of();

  public EtcdGauges(MeterRegistry registry, GroupClient groups) {
    this.registry = registry;
    group = new EtcdGroup(groups, LIMIT);
  }

  /** If the replica does not answer in time, the gauges keep their former values. */
  @Override
  public synchronized CompletionStage<?> refresh(Set<String> groupIds) {
    if (groupIds.contains(EtcdGroup.ID)) {
      return group.state(GroupRequest.Kind.STALE_QUERY).thenAccept(this::show).exceptionally(_ -> null);
    }
    meters.forEach(registry::remove);
    meters = List.of();
    return completedFuture(null);
  }

  private synchronized void show(State state) {
    latest.set(state);
    if (meters.isEmpty()) {
      meters = List.of(
          gauge("revision", "the latest revision", State::revision),
          gauge("compacted.revision", "reads and watchers below this revision fail", each -> Math.max(0, each.floor())),
          gauge("keys", "keys that exist", each -> each.usage().keys()),
          gauge("leases", "active leases", State::leases),
          gauge("live.bytes", "the current keys and values", each -> each.usage().liveBytes()),
          gauge("stored.bytes", "the keys and values of all versions that have not been swept",
              each -> each.usage().storedBytes()));
    }
  }

  private Meter gauge(String name, String description, ToLongFunction<State> value) {
    return Gauge.builder("flotilla.etcd." + name, () -> value.applyAsLong(latest.get())).description(description)
        .register(registry);
  }
}
