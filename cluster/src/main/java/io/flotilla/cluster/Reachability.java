package io.flotilla.cluster;

/** Which nodes this node can reach, according to a failure detector. Raft never depends on it. Thread-safe. */
@FunctionalInterface
public interface Reachability {
  /** Whether the actor system at {@code host:port} is a member of this cluster, and has answered lately. */
  boolean isReachable(String address);
}
