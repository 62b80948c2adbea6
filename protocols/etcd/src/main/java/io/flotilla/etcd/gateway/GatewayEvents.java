package io.flotilla.etcd.gateway;

import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.Method;

/**
 * What a gateway reports, for metrics and for the simulation. The methods run on any thread, and must not block.
 */
public interface GatewayEvents {
  default void started(Method method) {}

  void ended(Method method, Code code, long durationNanos);

  /** The node has learned of a new leader, or of the first one. */
  default void leaderChanged() {}

  /** The node has found again that it has no leader. It checks at least once a second. */
  default void leaderLost() {}

  /** A write begins to wait for the group. */
  default void proposed() {}

  /** They have failed if the group has not decided them. */
  default void proposalsEnded(int count, boolean haveFailed) {}

  /** The gateway has logged a bug, and goes on. */
  default void failed(Throwable bug) {}
}
