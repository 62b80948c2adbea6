package io.flotilla.zookeeper.gateway;

import io.flotilla.zookeeper.wire.Opcode;

/** What the gateway reports for metrics. It calls this from its actor, so the method must be quick. */
@FunctionalInterface
public interface GatewayEvents {
  GatewayEvents NONE = (_, _) -> {};

  /** The answer to a request has gone to its socket, so long after the gateway got the request. */
  void answered(Opcode opcode, long latencyNanos);
}
