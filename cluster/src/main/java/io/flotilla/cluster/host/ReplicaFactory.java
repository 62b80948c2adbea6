package io.flotilla.cluster.host;

import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.ReplicaSpec;

/** Creates the specifications of replicas on this node. */
@FunctionalInterface
public interface ReplicaFactory {
  /**
   * Creates the specification of a replica.
   *
   * @param generation see {@link io.flotilla.cluster.registry.GroupEntry#generation}
   * @param bootstrap the first membership, if the replica's log is empty
   */
  ReplicaSpec create(String groupId, long generation, PeerId self, Membership bootstrap);

  /** Whether this node lacks the group's state machine. */
  default boolean lacksCode(String groupId) {
    return false;
  }
}
