package io.flotilla.cluster.recovery;

import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Members;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.Quorum;
import io.flotilla.raft.actor.ReplicaStatus;
import io.flotilla.raft.actor.SizedStatus;
import java.util.Collection;
import java.util.Collections;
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

  /** The order of elections (§5.4.1). A witness votes for a log that equals its own, so it comes first then. */
  private static final Comparator<SizedStatus> BY_LOG = Comparator.comparingLong(SizedStatus::lastLogTerm)
      .thenComparingLong(sized -> sized.status().lastIndex()).thenComparing(sized -> !sized.status().self().isWitness());

  private final Set<String> lost;
  /** The most up-to-date log is the last. */
  private final List<ReplicaStatus> running;
  private final boolean isRestoring;

  Diagnosis(Set<String> lost, List<SizedStatus> replies) {
    List<ReplicaStatus> statuses = replies.stream().sorted(BY_LOG).map(SizedStatus::status).toList();
    this.lost = lost;
    this.running = statuses.stream().filter(ReplicaStatus::isRunning).toList();
    this.isRestoring = statuses.stream().anyMatch(ReplicaStatus::isRecovering);
  }

  boolean hasLeader() {
    return running.stream().anyMatch(status -> status.isLeader() || followsNamedNode(status));
  }

  /** A named node may have returned and won the election. Only a replica that can campaign forgets a dead leader. */
  private boolean followsNamedNode(ReplicaStatus status) {
    boolean canCampaign = status.membership().isVoter(status.self()) && !status.self().isWitness();
    return canCampaign && status.leaderId().filter(leader -> lost.contains(leader.node())).isPresent();
  }

  /** The membership in the most up-to-date log. */
  Membership logged() {
    return running.reversed().stream().map(ReplicaStatus::membership).filter(membership -> !membership.voters().isEmpty())
        .findFirst().orElse(Membership.NONE);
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
    Predicate<PeerId> exists = peer -> group.replicas().containsKey(peer.node()) && group.peer(peer.node()).equals(peer)
        && !group.isQuarantinedOn(peer.node());
    if (group.settled()) {
      return of(Membership.ofVoters(group.inForce().voters().stream().map(group::peer).toList()), exists);
    }
    if (!hasLeader() && !absent(group.replicas().keySet()).isEmpty()) {
      return Condition.UNKNOWN;
    }
    Condition byLog = of(logged(), exists);
    boolean wasLeftToLost = wasLeftToLost(logged().voters(), group) || wasLeftToLost(logged().outgoing(), group);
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

  /**
   * Whether half of these voters survive, and the registry has dropped that whole half. An earlier recovery may have done that, and
   * the other half may have acknowledged writes since. The survivors' logs would not show it.
   */
  private boolean wasLeftToLost(Set<PeerId> voters, GroupEntry group) {
    List<String> survivors = voters.stream().map(PeerId::node).filter(node -> !lost.contains(node)).toList();
    return !voters.isEmpty() && 2 * survivors.size() == voters.size() && Collections.disjoint(survivors, group.desired().voters());
  }

  /** A witness refuses all survivors if it knows of entries that only the lost nodes had. */
  private boolean isWitnessAhead(PeerId peer, Membership membership) {
    return peer.isWitness() && !hasLeader() && absent(nodesOf(membership)).isEmpty()
        && running.reversed().stream().map(ReplicaStatus::self).filter(membership::isVoter).limit(1).anyMatch(peer::equals);
  }

  static List<String> nodesOf(Membership membership) {
    return membership.members().stream().map(PeerId::node).distinct().toList();
  }

  static boolean hasMajority(Members members, Set<String> lost) {
    return 2 * members.voters().stream().filter(node -> !lost.contains(node)).count() > members.voters().size();
  }
}
