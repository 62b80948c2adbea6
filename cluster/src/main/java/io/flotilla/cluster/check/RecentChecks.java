package io.flotilla.cluster.check;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.Background;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.node.NodeContext;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A copy of each group's last check, for probes and metrics. Only a call renews it, so an idle node asks nothing. While
 * {@code meta} does not reply, the copy stays as it is. Thread-safe.
 */
public final class RecentChecks {
  static final Duration MAX_AGE = Duration.ofSeconds(10);
  private static final Duration MAX_WAIT = Duration.ofMillis(200);

  private final Supplier<CompletionStage<Optional<SortedMap<String, LastCheck>>>> meta;
  private final ClientTime time;
  private volatile Map<String, LastCheck> copy = Map.of();
  private CompletionStage<Void> renewal = completedFuture(null);
  private long dueNanos;

  public RecentChecks(NodeContext node) {
    this(new LastChecksClient(node.groups())::read, node.time());
  }

  RecentChecks(Supplier<CompletionStage<Optional<SortedMap<String, LastCheck>>>> meta, ClientTime time) {
    this.meta = meta;
    this.time = time;
    dueNanos = time.nanos();
  }

  /** By group. If the copy is old, this waits a moment for a new one. */
  public CompletionStage<Map<String, LastCheck>> read() {
    return maybeRenew().thenApply(_ -> copy);
  }

  /** By group. If the copy is old, only a later call gets a new one. */
  public Map<String, LastCheck> readWithoutWaiting() {
    var _ = maybeRenew();
    return copy;
  }

  private synchronized CompletionStage<Void> maybeRenew() {
    if (time.nanos() - dueNanos >= 0) {
      dueNanos = time.nanos() + MAX_AGE.toNanos();
      CompletionStage<Void> asked = meta.get().thenAccept(reply -> reply.ifPresent(checks -> copy = checks));
      Background.watch("The read of the last checks", asked);
      renewal = asked.exceptionally(_ -> null).runAfterEither(time.after(MAX_WAIT), () -> { });
    }
    return renewal;
  }
}
