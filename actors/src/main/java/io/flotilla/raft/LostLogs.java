package io.flotilla.raft;

/**
 * How a leader treats a follower that lacks entries which it has acknowledged, for example after its VM was reverted.
 * It may have forgotten votes too, so it is quarantined. But a repair needs a quorum. So if the group needs the follower,
 * or the quarantine does not happen, the leader sends the log again.
 */
final class LostLogs {
  /** The leader waits for the quarantine for this many of the longest election timeouts. */
  private static final int TIMEOUTS_BEFORE_RESEND = 10;

  private LostLogs() {}

  /** Notes the round in which an answer has raised {@code matchIndex}. */
  static Progress afterAnswer(RaftState state, Progress before, Progress after) {
    return after.matchIndex() > before.matchIndex() ? after.withTrust(new Progress.Trust.Intact(roundOf(state))) : after;
  }

  /** The refused append must have been sent after the acknowledgement arrived. Otherwise the refusal may only be late. */
  static boolean isProvenBy(RaftMessage.AppendRefused refused, Progress progress) {
    return refused.prevLogIndex() <= progress.matchIndex() && refused.round() > progress.trust().round();
  }

  /** The follower refuses each heartbeat, so a lost request for the quarantine is repeated. */
  static Step onProof(RaftState state, PeerId follower, long nowNanos) {
    Progress progress = Replication.leader(state).followers().get(follower);
    if (!(progress.trust() instanceof Progress.Trust.Lost lost)) {
      Progress distrusted = progress.withTrust(new Progress.Trust.Lost(roundOf(state), nowNanos));
      return Step.to(Replication.withFollower(state, follower, distrusted), new Effect.LogLost(follower, progress.matchIndex()));
    }
    if (nowNanos - lost.sinceNanos() >= TIMEOUTS_BEFORE_RESEND * state.settings().electionTimeoutMax().toNanos()) {
      Progress unknown = Progress.unknown(progress.matchIndex() + 1, nowNanos);
      return Step.to(Replication.withFollower(state, follower, unknown), new Effect.LogResent(follower));
    }
    boolean isSpare = Contacts.isQuorumAlive(state, voter -> isIntactAfter(state, voter, lost.round(), nowNanos), nowNanos);
    return isSpare ? Step.to(state, new Effect.QuarantineFollower(follower, progress.matchIndex())) : Step.to(state);
  }

  /** Only an answer to a later round counts, because the voter may have been reverted at the same time. */
  private static boolean isIntactAfter(RaftState state, PeerId voter, long round, long nowNanos) {
    if (voter.equals(state.self())) {
      return true;
    }
    Progress progress = Replication.leader(state).followers().get(voter);
    return progress.acknowledgedRound() > round && Stalls.isPrompt(state, voter, nowNanos);
  }

  private static long roundOf(RaftState state) {
    return Replication.leader(state).reads().round();
  }
}
