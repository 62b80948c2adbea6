package io.flotilla.metrics;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.tree.TreeQuery;
import io.flotilla.zookeeper.tree.TreeReply;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToLongFunction;

/** Metrics of this node's replica of ZooKeeper's tree. A node without one has none. Thread-safe. */
public final class TreeGauges implements GaugeRefresh {
  private static final Duration LIMIT = Duration.ofMillis(250);

  private final MeterRegistry registry;
  private final GroupClient groups;
  private final AtomicReference<TreeReply.Summary> latest = new AtomicReference<>();
  private List<Meter> meters = List.of();

  public TreeGauges(MeterRegistry registry, GroupClient groups) {
    this.registry = registry;
    this.groups = groups;
  }

  @Override
  public synchronized CompletionStage<?> refresh(Set<String> groupIds) {
    if (!groupIds.contains(TreeClient.GROUP)) {
      meters.forEach(registry::remove);
      meters = List.of();
      return CompletableFuture.completedFuture(null);
    }
    byte[] query = TreeQuery.CODEC.encode(new TreeQuery.Summarize());
    return groups.send(new GroupRequest(TreeClient.GROUP, GroupRequest.Kind.STALE_QUERY, query, LIMIT, false)).thenAccept(this::onReply);
  }

  private synchronized void onReply(GroupReply reply) {
    if (reply instanceof GroupReply.Answered(var result) && TreeReply.CODEC.decodeTrusted(result) instanceof TreeReply.Summary summary) {
      latest.set(summary);
      meters = meters.isEmpty() ? register() : meters;
    }
  }

  private List<Meter> register() {
    return List.of(
        gauge("sessions", "active sessions", TreeReply.Summary::sessions),
        gauge("znodes", "znodes of all kinds", TreeReply.Summary::znodes),
        gauge("ephemerals", "ephemeral znodes", TreeReply.Summary::ephemerals),
        gauge("tree.bytes", "memory of the znodes and sessions", TreeReply.Summary::sizeBytes),
        FunctionCounter.builder("flotilla.zookeeper.sessions.expired", latest, summary -> summary.get().expiredSessions())
            .description("sessions that have expired").register(registry));
  }

  private Meter gauge(String name, String description, ToLongFunction<TreeReply.Summary> value) {
    return Gauge.builder("flotilla.zookeeper." + name, () -> value.applyAsLong(latest.get())).description(description).register(registry);
  }
}
