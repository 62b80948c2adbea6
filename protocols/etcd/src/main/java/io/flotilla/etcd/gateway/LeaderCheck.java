package io.flotilla.etcd.gateway;

import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.etcd.wire.EtcdError;
import java.time.Duration;

/**
 * Finds out that the node has lost the group's leader. A query outlasts an ordinary election, so that does not count.
 * Nor does overload.
 */
final class LeaderCheck {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final GatewayContext context;
  private long beganNanos;
  private boolean isAsking;

  LeaderCheck(GatewayContext context) {
    this.context = context;
    beganNanos = context.self.nanos();
  }

  void maybeBegin(long nowNanos, Runnable onLoss) {
    if (isAsking || nowNanos - beganNanos < INTERVAL.toNanos()) {
      return;
    }
    isAsking = true;
    beganNanos = nowNanos;
    context.self.ignoreErrors(context.pages.state(GroupRequest.Kind.QUERY).whenComplete((_, failure) -> {
      isAsking = false;
      if (failure != null && context.self.errorOf(failure).equals(EtcdError.NO_LEADER)) {
        onLoss.run();
      }
    }));
  }
}
