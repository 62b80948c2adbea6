package io.flotilla.raft;

import java.util.Comparator;
import java.util.Optional;

/**
 * Lets a replica with a stalled disk or state machine step aside (decision 0119). It takes no entries, and neither votes
 * nor campaigns. So a stalled leader leaves only if the others are a prompt quorum without it. No step needs its disk.
 *
 * <p>A follower shows that it is slow by answering heartbeats with a {@code matchIndex} of 0. That is always true, and
 * the leaders of all versions accept it.
 */
public final class Stalls {
  private Stalls() {}

  /**
   * Whether a replica counts as stalled before the stall timeout. A leader commits with its followers while its own disk hangs.
   * Under load, the unwritten entries would fill its heap by then.
   */
  public static boolean leavesEarly(RaftState state, boolean hasTooMuchUnwritten, boolean isHalfwayToStall) {
    return hasTooMuchUnwritten || (isHalfwayToStall && mayHoldUpCommits(state));
  }

  /**
   * Commits need the leader's disk if a follower is far behind, or is a witness. The waiting requests would time out
   * together with the stall timeout. After the handover, the replica stays aside until its write ends.
   */
  private static boolean mayHoldUpCommits(RaftState state) {
    return state.role() instanceof Role.Leader || state.isStalled();
  }

  static Step onObserved(RaftState before, Observations observed) {
    RaftState state = before.withLiveness(before.liveness().withObserved(observed));
    boolean campaigns = state.role() instanceof Role.PreCandidate || state.role() instanceof Role.Candidate;
    return campaigns && state.isStalled() ? resign(state) : Step.to(state);
  }

  /** Notes a follower's answer that confirms no entry. */
  static RaftState withAnswer(RaftState state, RaftMessage.AppendAccepted answer, long nowNanos) {
    return answer.matchIndex() == 0 ? state.withLiveness(state.liveness().withSlow(answer.followerId(), nowNanos)) : state;
  }

  /** Whether the follower itself, and not its link, is why the latest entries have no answer. */
  static boolean explainsSilence(RaftState state, PeerId follower, Progress progress) {
    boolean wasAskedForEntry = progress.matchIndex() > 0 && state.log().covers(progress.matchIndex());
    return wasAskedForEntry && state.liveness().slowNanos().getOrDefault(follower, Long.MIN_VALUE) > progress.lastAdvancedNanos();
  }

  /** Called at each heartbeat. A transfer must not overlap a membership change, so the leader then simply steps down. */
  static Step maybeLeave(RaftState state, long nowNanos) {
    Optional<PeerId> successor = successorOf(state, nowNanos);
    if (successor.isEmpty() || Replication.leader(state).transfer().isPresent()) {
      return Step.to(state);
    }
    boolean isChanging = Replication.leader(state).change().isPresent() || state.membership().isJoint();
    return isChanging
        ? resign(state)
        : Transfers.begin(state, new Role.Transfer(Optional.empty(), successor.get(), false), nowNanos);
  }

  /** The prompt voter that has least to catch up. Empty unless this is a stalled leader that the others can replace. */
  static Optional<PeerId> successorOf(RaftState state, long nowNanos) {
    if (!state.isStalled() || !(state.role() instanceof Role.Leader leader)) {
      return Optional.empty();
    }
    if (!Contacts.isQuorumAlive(state, voter -> isPrompt(state, voter, nowNanos) || isFarBehind(state, voter), nowNanos)) {
      return Optional.empty();
    }
    // A witness would refuse a successor with a shorter log than its own.
    long neededIndex = leader.hasWitness() ? Math.max(state.commitIndex(), leader.witnessFeed().releasedIndex()) : 0;
    return state.membership().voters().stream().filter(voter -> !voter.isWitness() && isPrompt(state, voter, nowNanos))
        .filter(voter -> leader.followers().get(voter).matchIndex() >= neededIndex)
        .max(Comparator.comparingLong(voter -> leader.followers().get(voter).matchIndex()));
  }

  /** Whether this is a follower that has confirmed entries in each of its recent answers. A pulse proves nothing here. */
  static boolean isPrompt(RaftState state, PeerId voter, long nowNanos) {
    long recentNanos = state.settings().electionTimeoutMin().toNanos();
    Progress progress = Replication.leader(state).followers().get(voter);
    if (progress == null || progress.heldIndex() == 0 || nowNanos - progress.lastHeardNanos() > recentNanos) {
      return false;
    }
    Long slowNanos = state.liveness().slowNanos().get(voter);
    return slowNanos == null || progress.lastHeardNanos() - slowNanos > recentNanos;
  }

  /** Such a follower confirms nothing because it waits for this leader's disk. If it were stalled, it would be silent. */
  private static boolean isFarBehind(RaftState state, PeerId voter) {
    Progress progress = Replication.leader(state).followers().get(voter);
    return progress != null && progress.nextIndex() <= state.log().baseIndex();
  }

  private static Step resign(RaftState state) {
    return RoleChanges.becomeFollower(state, state.currentTerm(), Optional.empty());
  }
}
