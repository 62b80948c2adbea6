package io.flotilla.metrics;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.StoreStatistics;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToDoubleFunction;

/** Metrics of the leases, locks and history in this node's replicas, by group. Thread-safe. */
public final class StoreGauges implements GaugeRefresh {
  private static final Duration LIMIT = Duration.ofMillis(250);
  private static final byte[] QUERY = KvQuery.CODEC.encode(new StoreStatistics.Query());

  private final MeterRegistry registry;
  private final GroupClient groups;
  private final Map<String, StoreStatistics> latest = new ConcurrentHashMap<>();
  private final Map<String, List<Meter>> meters = new HashMap<>();

  public StoreGauges(MeterRegistry registry, GroupClient groups) {
    this.registry = registry;
    this.groups = groups;
  }

  /** Reads the figures from this node's replicas of these groups, and forgets all other groups. */
  @Override
  public synchronized CompletionStage<?> refresh(Set<String> groupIds) {
    meters.keySet().stream().filter(id -> !groupIds.contains(id)).toList().forEach(id -> meters.remove(id).forEach(registry::remove));
    return Asks.gather(groupIds.stream().filter(GroupKinds::isKv)
        .map(id -> groups.send(new GroupRequest(id, GroupRequest.Kind.STALE_QUERY, QUERY, LIMIT, false)).thenAccept(reply -> onReply(id, reply))));
  }

  private synchronized void onReply(String groupId, GroupReply reply) {
    if (reply instanceof GroupReply.Answered(var result)) {
      latest.put(groupId, StoreStatistics.CODEC.decodeTrusted(result));
      meters.computeIfAbsent(groupId, this::register);
    }
  }

  private List<Meter> register(String id) {
    return List.of(
        gauge(id, "leases", "active leases", StoreStatistics::leases),
        gauge(id, "locks.waiting", "leases in the queues of locks", StoreStatistics::waitingForLocks),
        gauge(id, "transactions.undecided", "transactions that have locked keys in the group", StoreStatistics::undecidedVotes),
        gauge(id, "history.bytes", "size of the changes that are kept for watchers", StoreStatistics::historyBytes),
        gauge(id, "history.seconds", "the group's time from the oldest kept change to the latest write", figures -> figures.historyMillis() / 1000.0),
        FunctionCounter.builder("flotilla.leases.expired", latest, all -> all.get(id).expiredLeases())
            .description("leases that have expired").tag("group", id).register(registry));
  }

  private Meter gauge(String groupId, String name, String description, ToDoubleFunction<StoreStatistics> value) {
    return Gauge.builder("flotilla." + name, () -> value.applyAsDouble(latest.get(groupId))).description(description).tag("group", groupId)
        .register(registry);
  }
}
