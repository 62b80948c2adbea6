package io.flotilla.etcd.gateway;

import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.Method;

/**
 * What a gateway reports, for metrics and for the simulation. The methods run in the gateway's actor, and must not
 * block.
 */
public interface GatewayEvents {
  void ended(Method method, Code code, long durationNanos);

  /** The gateway has logged a bug, and goes on. */
  default void failed(Throwable bug) {}
}
