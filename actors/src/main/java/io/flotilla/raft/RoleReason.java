package io.flotilla.raft;

import java.util.Locale;

/** Why a replica's role, its term or the leader that it knows has changed. An election keeps its reason until it is won. */
public enum RoleReason {
  // For campaigning and winning
  NO_LEADER("it knew no leader"),
  LEADER_SILENT("the leader was silent"),
  /** Also for the former leader and the voters. */
  TRANSFER("the leadership was handed over"),

  // For stepping down and following
  STALLED("its disk or state machine was stalled"),
  QUORUM_LOST("no majority answered"),
  REMOVED("it was no longer a voter"),
  OTHER_CANDIDATE("another replica campaigned"),
  LEADER_FOUND("it heard from a new leader"),
  HIGHER_TERM("another replica had a higher term");

  private final String clause;

  RoleReason(String clause) {
    this.clause = clause;
  }

  /** Continues a sentence about the replica after "because". */
  public String clause() {
    return clause;
  }

  /** The name in metrics. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  static RoleReason of(RaftState before, Input input, RaftState after) {
    if (!(after.role() instanceof Role.Follower)) {
      return ofCampaign(before, input);
    }
    if (input instanceof Input.TimerFired(var timer) && timer == Timer.CHECK_QUORUM) {
      return QUORUM_LOST;
    }
    if (after.isStalled() && !(before.role() instanceof Role.Follower)) {
      return STALLED;
    }
    if (before.role() instanceof Role.Leader leader && leader.transfer().filter(Role.Transfer::told).isPresent()) {
      return TRANSFER;
    }
    return input instanceof Input.Received(var message) ? ofFollowing(message) : REMOVED;
  }

  private static RoleReason ofCampaign(RaftState before, Input input) {
    if (input instanceof Input.Received(RaftMessage.TimeoutNow _)) {
      return TRANSFER;
    }
    if (before.role() instanceof Role.Follower follower) {
      return follower.leaderId().isPresent() ? LEADER_SILENT : NO_LEADER;
    }
    return before.liveness().roleReason();
  }

  private static RoleReason ofFollowing(RaftMessage message) {
    return switch (message) {
      case RaftMessage.RequestVote request -> request.leadershipTransfer() ? TRANSFER : OTHER_CANDIDATE;
      case RaftMessage.PreVote _ -> OTHER_CANDIDATE;
      case RaftMessage.AppendEntries _, RaftMessage.InstallSnapshot _ -> LEADER_FOUND;
      case RaftMessage.AppendAccepted _, RaftMessage.AppendRefused _, RaftMessage.SnapshotChunkAccepted _,
          RaftMessage.TimeoutNow _, RaftMessage.VoteGranted _, RaftMessage.VoteRefused _, RaftMessage.PreVoteGranted _,
          RaftMessage.PreVoteRefused _, RaftMessage.ForReads _, RaftMessage.Offer _ -> HIGHER_TERM;
    };
  }
}
