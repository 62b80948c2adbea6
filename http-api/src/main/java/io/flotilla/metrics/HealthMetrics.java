package io.flotilla.metrics;

import io.flotilla.cluster.health.ClusterHealth;
import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.raft.RoleReason;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A node's conditions, its sync latency, and the reasons for which its replicas change their roles. Thread-safe. */
public final class HealthMetrics {
  private final Timer syncs;
  private final Map<RoleReason, Counter> roleChanges = new EnumMap<>(RoleReason.class);

  /** All series exist from the start, because Prometheus would not see the first increase of a new one. */
  public HealthMetrics(MeterRegistry registry, ClusterHealth health) {
    syncs = Timer.builder("flotilla.disk.sync").description("latency of a write to the log, with its sync")
        .serviceLevelObjectives(Latencies.buckets()).register(registry);
    for (NodeCondition.Kind kind : NodeCondition.Kind.values()) {
      Gauge.builder("flotilla.node.condition", () -> health.conditions().stream().anyMatch(found -> found.kind() == kind) ? 1 : 0)
          .description("1 while this node has the condition").tag("condition", kind.label()).register(registry);
    }
    for (RoleReason reason : RoleReason.values()) {
      roleChanges.put(reason, Counter.builder("flotilla.raft.role.changes")
          .description("changes of a replica's role, term or known leader").tag("reason", reason.label()).register(registry));
    }
  }

  public void onSynced(long nanos) {
    syncs.record(nanos, TimeUnit.NANOSECONDS);
  }

  public void onRoleChange(RoleReason reason) {
    roleChanges.get(reason).increment();
  }
}
