package io.flotilla.zookeeper.gateway;

import io.flotilla.zookeeper.wire.Opcode;

/** What the gateway reports for metrics and laws. It calls this from its actor, so the methods must be quick. */
@FunctionalInterface
public interface GatewayEvents {
  /** The answer to a request has gone to its socket, so long after the gateway got the request. */
  void answered(Opcode opcode, long latencyNanos);

  /** The gateway restarts because of a bug, and logs it. */
  default void failed(RuntimeException bug) {}
}
