package io.flotilla.cluster.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.health.StopNotice;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Permits this node's stop, so that no other node gets a permission meanwhile. The node first announces its stop, and then looks at
 * the others. So of two nodes that ask at once, at least one sees the other's announcement. That needs neither a leader nor a disk.
 * Thread-safe.
 */
public record StopPermit(String self, ClusterAdmin admin, StopNotice notice) {
  /**
   * After a yes, the node counts as stopping for the time of a {@link StopNotice#RESERVATION}.
   *
   * @return the reasons for a no, which are none for a yes. Empty if the node is not among the nodes that it knows
   */
  public CompletionStage<Optional<List<String>>> request() {
    // Without the first look, a node that waits would announce its stop again and again, and hold up the one that may stop.
    return obstacles().thenCompose(found -> isYes(found) ? reserve() : completedFuture(found));
  }

  private CompletionStage<Optional<List<String>>> reserve() {
    Runnable withdrawal = notice.reserve();
    return obstacles().whenComplete((found, failure) -> {
      if (failure != null || !isYes(found)) {
        withdrawal.run();
      }
    });
  }

  private CompletionStage<Optional<List<String>>> obstacles() {
    return admin.nodes().thenApply(StopCheck::new).thenApply(check -> check.find(self).map(check::obstaclesTo));
  }

  private static boolean isYes(Optional<List<String>> obstacles) {
    return obstacles.filter(List::isEmpty).isPresent();
  }
}
