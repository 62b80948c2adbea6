package io.flotilla.cluster.recovery;

import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Members;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.Quorum;
import io.flotilla.raft.actor.ReplicaStatus;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Decides what a group needs, from the statuses of its surviving replicas. Pure. Raft's safety does not depend on it. */
final class Diagnosis {
  enum Condition {
    /** It has a leader, and a majority without the lost nodes. */
    WORKING,
    /** It is electing a leader, or a replica has not reported. */
    UNKNOWN,
    /** It lacks a majority, or would after its change of members. But the survivors together are a quorum. */
    RECOVERABLE,
    /** The survivors may lack acknowledged writes. */
    UNRECOVERABLE
  }

  private static final Comparator<ReplicaStatus> MOST_RECENT = Comparator.comparingLong(ReplicaStatus::term)
      .thenComparing(ReplicaStatus::isLeader).thenComparingLong(ReplicaStatus::lastIndex);

  private final Set<String> lost;
  private final List<ReplicaStatus> running;
  private final boolean isRestoring;

  Diagnosis(Set<String> lost, List<ReplicaStatus> statuses) {
    this.lost = lost;
    this.running = statuses.stream().filter(status -> !isRestoring(status) && !status.role().equals("stopped")).toList();
    this.isRestoring = statuses.stream().anyMatch(Diagnosis::isRestoring);
  }

  private static boolean isRestoring(ReplicaStatus status) {
    return status.role().equals("recovering");
  }

  boolean hasLeader() {
    return running.stream().anyMatch(ReplicaStatus::isLeader);
  }

  /** The membership in the log that is most likely to win an election. */
  Membership logged() {
    return running.stream().filter(status -> !status.membership().voters().isEmpty()).max(MOST_RECENT)
        .map(ReplicaStatus::membership).orElse(Membership.NONE);
  }

  /** Those of the nodes that are not lost, and have reported no running replica. */
  List<String> absent(Collection<String> nodes) {
    List<String> present = running.stream().map(status -> status.self().node()).toList();
    return nodes.stream().filter(node -> !lost.contains(node) && !present.contains(node)).toList();
  }

  /** The condition of {@code meta} while the registry cannot be read. */
  Condition byLogs() {
    return isRestoring && !hasLeader() ? Condition.UNKNOWN : of(logged(), _ -> true);
  }

  /** While a group changes its members, only its logs show how far it has come. */
  Condition of(GroupEntry group) {
    Predicate<PeerId> exists = peer -> group.replicas().containsKey(peer.node()) && group.peer(peer.node()).equals(peer);
    if (group.settled()) {
      return of(Membership.ofVoters(group.inForce().voters().stream().map(group::peer).toList()), exists);
    }
    if (!hasLeader() && !absent(group.replicas().keySet()).isEmpty()) {
      return Condition.UNKNOWN;
    }
    Condition byLog = of(logged(), exists);
    // An earlier recovery may have left the group to the nodes that are lost now. The survivors' logs would not show that.
    boolean wasLeftToLost = group.desired().voters().stream().allMatch(node -> lost.contains(node) || PeerId.isWitness(node));
    if (byLog == Condition.RECOVERABLE && wasLeftToLost) {
      return Condition.UNRECOVERABLE;
    }
    boolean keepsMajority = hasMajority(group.inForce(), lost) && hasMajority(group.desired(), lost);
    return byLog == Condition.WORKING && !keepsMajority ? Condition.RECOVERABLE : byLog;
  }

  private Condition of(Membership membership, Predicate<PeerId> exists) {
    Predicate<PeerId> votes = exists.and(peer -> !lost.contains(peer.node()) && !isWitnessAhead(peer, membership));
    if (Quorum.has(membership, Set.of(), votes)) {
      return hasLeader() ? Condition.WORKING : Condition.UNKNOWN;
    }
    return Quorum.has(membership, lost, votes) ? Condition.RECOVERABLE : Condition.UNRECOVERABLE;
  }

  /** A witness refuses all survivors if it knows of entries that only the lost nodes had. */
  private boolean isWitnessAhead(PeerId peer, Membership membership) {
    return peer.isWitness() && !hasLeader() && absent(nodesOf(membership)).isEmpty()
        && lastIndexOf(peer::equals) > lastIndexOf(other -> !other.isWitness() && membership.isVoter(other));
  }

  private long lastIndexOf(Predicate<PeerId> peers) {
    return running.stream().filter(status -> peers.test(status.self())).mapToLong(ReplicaStatus::lastIndex).max().orElse(-1);
  }

  static List<String> nodesOf(Membership membership) {
    return membership.members().stream().map(PeerId::node).distinct().toList();
  }

  static boolean hasMajority(Members members, Set<String> lost) {
    return 2 * members.voters().stream().filter(node -> !lost.contains(node)).count() > members.voters().size();
  }
}
