package io.flotilla.cluster.node;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.LevelClient;
import io.flotilla.cluster.host.NodeGate;
import io.flotilla.codec.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Keeps the founder of a new cluster unready until the groups, which begin at level 1, have been raised. Otherwise the
 * first requests of many services would be refused with the advice to finish an upgrade.
 */
final class FirstRaise implements Service {
  private enum Look { TOO_EARLY, BELOW_LEVEL, DONE }

  /** The cluster stays at its level if another founder has stopped, or runs an older version. */
  private static final Duration LIMIT = Duration.ofSeconds(20);

  private final NodeContext node;
  private final NodeGate gate;
  private final List<String> wantedGroups;
  private volatile boolean isWaiting = true;

  FirstRaise(NodeContext node, NodeGate gate, List<String> wantedGroups) {
    this.node = node;
    this.gate = gate;
    this.wantedGroups = wantedGroups;
  }

  /** Spawns an actor that ends with the wait. */
  void start() {
    node.spawn(waiting(node.time().nanos()), "first-raise").tell(Look.TOO_EARLY);
  }

  @Override
  public List<String> whyNotReady() {
    return isWaiting && gate.identity().isFounder()
        ? List.of("the new cluster has not reached level %d yet".formatted(Level.HIGHEST))
        : List.of();
  }

  /** The limit counts from the last look that was too early. */
  private Behavior<Look> waiting(long sinceNanos) {
    return Behaviors.receive((context, last) -> {
      long nowNanos = node.time().nanos();
      if (last == Look.DONE || (last == Look.BELOW_LEVEL && nowNanos - sinceNanos >= LIMIT.toNanos())) {
        isWaiting = false;
        return Behaviors.stopped();
      }
      context.pipeToSelf(node.time().after(ClientTime.RETRY_PAUSE).thenCompose(_ -> look()),
          (look, failure) -> failure == null ? look : Look.BELOW_LEVEL);
      return waiting(last == Look.TOO_EARLY ? nowNanos : sinceNanos);
    });
  }

  private CompletionStage<Look> look() {
    ClusterView view = node.directory().latest();
    if (view.version() <= 0 || gate.identity().clusterId().isEmpty()) {
      return CompletableFuture.completedFuture(Look.TOO_EARLY);
    }
    if (!gate.identity().isFounder()) {
      return CompletableFuture.completedFuture(Look.DONE);
    }
    if (view.members().isEmpty() || !view.members().keySet().containsAll(wantedGroups)) {
      return CompletableFuture.completedFuture(Look.BELOW_LEVEL);
    }
    return Asks.gather(view.members().keySet().stream().map(new LevelClient(node.groups())::read))
        .thenApply(levels -> levels.stream().allMatch(Optional.of(Level.HIGHEST)::equals) ? Look.DONE : Look.BELOW_LEVEL);
  }
}
