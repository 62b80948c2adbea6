package io.flotilla.cluster.check;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.duty.Rounds;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The leader of {@code meta} checks one group after the other. The times are in {@code meta}, so they survive restarts. */
final class CheckSchedule {
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);
  private static final Duration META_LIMIT = Duration.ofSeconds(3);

  private final NodeContext node;
  private final Duration interval;
  private final long startedNanos;

  CheckSchedule(NodeContext node, Duration interval) {
    this.node = node;
    this.interval = interval;
    this.startedNanos = node.clock().nanos();
  }

  void start() {
    node.spawn(node.duties().whileLeading(Registry.META, Rounds.over("The schedule of checks",
        atMostInterval(LONGEST_PAUSE), this::dueGroups, new ConsistencyChecks(node)::run)), "check-schedule");
  }

  private CompletionStage<List<String>> dueGroups() {
    return new RegistryClient(node.groups()).read(META_LIMIT).thenCompose(registry -> registry.isEmpty() ? completedFuture(List.of())
        : new LastChecksClient(node.groups()).read(registry.get())
            .thenApply(checks -> checks.map(known -> dueGroups(registry.get(), known)).orElse(List.of())));
  }

  /** A first check waits, so that it does not add to the load of a start or an upgrade. */
  private List<String> dueGroups(Registry registry, Map<String, LastCheck> checks) {
    boolean isFirstDue = node.clock().nanos() - startedNanos >= atMostInterval(LastCheck.RETRY).toNanos();
    return registry.groups().values().stream()
        .filter(group -> checks.containsKey(group.id())
            ? checks.get(group.id()).isDue(group, node.clock().millis(), interval) : isFirstDue && !group.isStarting())
        .map(GroupEntry::id).toList();
  }

  private Duration atMostInterval(Duration time) {
    return time.compareTo(interval) < 0 ? time : interval;
  }
}
