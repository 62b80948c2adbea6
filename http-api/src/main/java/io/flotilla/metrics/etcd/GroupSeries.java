package io.flotilla.metrics.etcd;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.etcd.gateway.Replicas;
import io.flotilla.raft.actor.ReplicaStatus;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The series about the group's leader, size and peers. Each scrape asks the replicas, so they cost nothing in between. Thread-safe. */
final class GroupSeries {
  private static final Duration LIMIT = Duration.ofMillis(500);

  private final MeterRegistry registry;
  private final NodeContext node;
  private final Replicas replicas;
  private final EtcdGroup group;
  private final Map<String, List<Meter>> ofPeers = new HashMap<>();
  private volatile Optional<ReplicaStatus> status = Optional.empty();
  private final AtomicLong committed = new AtomicLong();
  private final AtomicLong applied = new AtomicLong();
  private volatile long storedBytes;

  GroupSeries(MeterRegistry registry, NodeContext node) {
    this.registry = registry;
    this.node = node;
    replicas = new Replicas(node);
    group = new EtcdGroup(node.groups(), LIMIT);
    gauge("etcd.server.has.leader", "1 if this node knows a leader", () -> status.flatMap(ReplicaStatus::leaderId).isPresent() ? 1 : 0);
    gauge("etcd.server.is.leader", "1 if this node leads", () -> status.filter(replicas::isOwn).filter(ReplicaStatus::isLeader).isPresent() ? 1 : 0);
    FunctionCounter.builder("etcd.server.proposals.committed", committed, AtomicLong::get).description("the commit index").register(registry);
    FunctionCounter.builder("etcd.server.proposals.applied", applied, AtomicLong::get).description("the applied index").register(registry);
    gauge("etcd.mvcc.db.total.size.in.bytes", "all stored keys and values", () -> storedBytes);
    gauge("etcd.mvcc.db.total.size.in.use.in.bytes", "the same, because nothing needs defragmenting", () -> storedBytes);
    gauge("etcd.server.quota.backend.bytes", "the stored bytes, and the free space on this node's disk",
        () -> Math.max(1, storedBytes + node.roomBytes()));
  }

  private void gauge(String name, String description, Supplier<Number> value) {
    Gauge.builder(name, value).description(description).register(registry);
  }

  /** Completes within a second. A size that no replica reports keeps its former value. */
  CompletionStage<?> refresh() {
    CompletionStage<Void> sized = group.state(GroupRequest.Kind.STALE_QUERY)
        .thenAccept(state -> storedBytes = state.usage().storedBytes()).exceptionally(_ -> null);
    Set<String> peers = new TreeSet<>(replicas.members());
    peers.remove(node.self().id());
    keepOnly(peers);
    return Asks.gather(Stream.concat(Stream.of(sized, replicas.status().thenAccept(this::show)), peers.stream().map(this::probe)));
  }

  private void show(Optional<ReplicaStatus> latest) {
    status = latest;
    latest.ifPresent(known -> {
      committed.accumulateAndGet(known.commitIndex(), Math::max);
      applied.accumulateAndGet(known.lastApplied(), Math::max);
    });
  }

  private CompletionStage<Void> probe(String peer) {
    Tags to = Tags.of("To", Long.toHexString(Replicas.memberIdOf(peer)));
    Timer roundTrips = EtcdSeries.histogram("etcd.network.peer.round.trip.time", "latency of a replica's response to the query of a scrape")
        .tags(to).register(registry);
    Counter failures = Counter.builder("etcd.network.peer.sent.failures").description("such queries without a response").tags(to).register(registry);
    remember(peer, List.of(roundTrips, failures));
    long askedNanos = System.nanoTime();
    return replicas.statusOf(peer).thenAccept(answer -> {
      if (answer.isPresent()) {
        roundTrips.record(System.nanoTime() - askedNanos, TimeUnit.NANOSECONDS);
      } else {
        failures.increment();
      }
    });
  }

  private synchronized void remember(String peer, List<Meter> meters) {
    ofPeers.put(peer, meters);
  }

  private synchronized void keepOnly(Set<String> peers) {
    List.copyOf(ofPeers.keySet()).stream().filter(peer -> !peers.contains(peer)).forEach(peer -> ofPeers.remove(peer).forEach(registry::remove));
  }
}
