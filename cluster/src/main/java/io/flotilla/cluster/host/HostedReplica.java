package io.flotilla.cluster.host;

import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A replica on this node, as stored in the node's own record.
 *
 * @param generation see {@link io.flotilla.cluster.registry.GroupEntry#generation}
 * @param number distinguishes it from earlier replicas of the group on this node; see {@link PeerId}
 * @param foundingVoters the first voters of the group. Their replicas all have the same number. Empty if this replica joined later, because it gets
 *     the membership from the leader. A node that lost its data must never start as a founder. Otherwise it could vote twice in one term
 */
record HostedReplica(String groupId, long generation, long number, SortedSet<String> foundingVoters) {
  HostedReplica {
    foundingVoters = Collections.unmodifiableSortedSet(new TreeSet<>(foundingVoters));
  }

  /** The id of this replica in the group's log, if it is on {@code node}. */
  PeerId on(String node) {
    return new PeerId(node, number);
  }

  /** The first membership of its log. */
  Membership bootstrap() {
    return Membership.ofVoters(foundingVoters.stream().map(this::on).toList());
  }
}
