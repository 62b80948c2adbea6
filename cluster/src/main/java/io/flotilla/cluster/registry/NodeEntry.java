package io.flotilla.cluster.registry;

import java.time.Duration;
import java.util.Optional;

/**
 * One node in the registry.
 *
 * @param host the host of its actor system
 * @param port the port of its actor system
 * @param http the base URL of its REST API, if it has one
 * @param zone nodes in the same zone may fail together
 * @param folderId identifies its data. If a node returns with another id, it has lost its replicas
 * @param stateNumber the registry's number when the state was set
 * @param pause how long a paused node stays paused
 */
public record NodeEntry(String id, String host, int port, Optional<String> http, String zone, String folderId, NodeState state, long stateNumber,
    Duration pause) {
  NodeEntry withState(NodeState next, long number, Duration duration) {
    return new NodeEntry(id, host, port, http, zone, folderId, next, number, duration);
  }

  /** The address as {@code host:port}. */
  public String address() {
    return host + ":" + port;
  }
}
