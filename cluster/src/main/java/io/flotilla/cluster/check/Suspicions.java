package io.flotilla.cluster.check;

import io.flotilla.cluster.Background;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.check.CheckVerdict.Outcome;
import io.flotilla.cluster.node.NodeContext;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Checks a group soon after one of its commands has thrown an exception on this node. Some machines throw at each bad
 * command, so a pause follows each check. Thread-safe.
 */
final class Suspicions {
  private static final Duration DELAY = Duration.ofSeconds(5);
  private static final Duration SHORTEST_PAUSE = Duration.ofMinutes(1);
  private static final int PAUSE_PER_CHECK_TIME = 20;

  private final NodeContext node;

  /** For each group with a check or a pause in progress, whether it needs another check. */
  private final Map<String, Boolean> needsCheck = new ConcurrentHashMap<>();

  Suspicions(NodeContext node) {
    this.node = node;
  }

  void onSuspicion(String groupId) {
    if (needsCheck.put(groupId, true) == null) {
      maybeCheckAfter(DELAY, groupId);
    }
  }

  private void maybeCheckAfter(Duration pause, String groupId) {
    Background.watch("The start of a check", node.time().after(pause).thenRun(() -> {
      if (!needsCheck.remove(groupId, false)) {
        needsCheck.put(groupId, false);
        check(groupId);
      }
    }));
  }

  private void check(String groupId) {
    long startNanos = node.clock().nanos();
    Background.watch("The check of " + groupId, new ConsistencyChecks(node).run(groupId).whenComplete((reply, _) -> {
      if (mayWorkLater(reply)) {
        needsCheck.put(groupId, true);
      }
      maybeCheckAfter(SHORTEST_PAUSE.plusNanos(PAUSE_PER_CHECK_TIME * (node.clock().nanos() - startNanos)), groupId);
    }));
  }

  /** In a rolling upgrade, a node is often down. */
  private static boolean mayWorkLater(CheckReply reply) {
    return reply instanceof CheckReply.Refused(AdminReply.Unavailable _)
        || (reply instanceof CheckReply.Ended(var verdict) && verdict.outcome() == Outcome.FAILED);
  }
}
