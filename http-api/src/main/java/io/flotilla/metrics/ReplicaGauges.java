package io.flotilla.metrics;

import io.flotilla.cluster.admin.ClusterAdmin.ReplicaView;
import io.flotilla.raft.Failover;
import io.flotilla.raft.actor.ReplicaStatus;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** Gauges of this node's Raft replicas. They show the state last passed to {@link #show}. */
public final class ReplicaGauges {
  private final Map<MultiGauge, ToDoubleFunction<ReplicaView>> gauges = new LinkedHashMap<>();

  public ReplicaGauges(MeterRegistry registry) {
    add(registry, "term", "current term", ReplicaView::term);
    add(registry, "commit.index", "highest index known to be committed", ReplicaView::commitIndex);
    add(registry, "last.applied", "highest index applied to the state machine", ReplicaView::lastApplied);
    add(registry, "last.index", "highest index in the log", ReplicaView::lastIndex);
    add(registry, "snapshot.index", "last index included in the snapshot", ReplicaView::snapshotIndex);
    add(registry, "log.entries", "entries in the log after the snapshot", view -> view.lastIndex() - view.snapshotIndex());
    add(registry, "leader", "1 if this replica is the leader of its group, otherwise 0", view -> ReplicaStatus.isLeader(view.role()) ? 1 : 0);
    add(registry, "failover.waiting", "1 if this replica leads a group with a witness, and no other could take over",
        view -> view.failover().equals(Optional.of(Failover.WAITING)) ? 1 : 0);
    add(registry, "state.memory.bytes", "size of the replica's state in the heap", ReplicaView::memoryBytes);
    add(registry, "state.disk.bytes", "size of the files of the replica's records on disk", ReplicaView::diskBytes);
  }

  /** Replaces the values of all gauges with those of these replicas, by group. Thread-safe. */
  public synchronized void show(Map<String, ReplicaView> replicas) {
    gauges.forEach((gauge, value) -> gauge.register(replicas.entrySet().stream()
        .<Row<?>>map(replica -> Row.of(Tags.of("group", replica.getKey()), value.applyAsDouble(replica.getValue()))).toList(), true));
  }

  private void add(MeterRegistry registry, String name, String description, ToDoubleFunction<ReplicaView> value) {
    gauges.put(MultiGauge.builder("flotilla.raft." + name).description(description).register(registry), value);
  }
}
