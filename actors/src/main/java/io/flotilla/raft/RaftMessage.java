package io.flotilla.raft;

import io.flotilla.codec.Since;
import java.util.List;

/**
 * Messages between the replicas of a group: the RPCs of Raft's Figures 2 and 13, field for field, as one-way messages. They may be lost,
 * repeated and reordered.
 */
public sealed interface RaftMessage {
  /** The round of an answer that confirms no leadership. Real rounds start at 1 in each term. */
  long NO_ROUND = 0;

  /** The sender's current term, except in {@link PreVote} and {@link PreVoteGranted}. */
  long term();

  /** The sender. */
  default PeerId from() {
    return switch (this) {
      case PreVote preVote -> preVote.candidateId();
      case PreVoteGranted granted -> granted.voterId();
      case PreVoteRefused refused -> refused.voterId();
      case RequestVote request -> request.candidateId();
      case VoteGranted granted -> granted.voterId();
      case VoteRefused refused -> refused.voterId();
      case AppendEntries append -> append.leaderId();
      case AppendAccepted accepted -> accepted.followerId();
      case AppendRefused refused -> refused.followerId();
      case InstallSnapshot chunk -> chunk.leaderId();
      case SnapshotChunkAccepted accepted -> accepted.followerId();
      case TimeoutNow now -> now.leaderId();
      case AskReadIndex ask -> ask.followerId();
      case ReadIndex index -> index.leaderId();
      case AskCommitNotices ask -> ask.followerId();
      case CommitNotice notice -> notice.leaderId();
      case Offer offer -> offer.leaderId();
    };
  }

  /**
   * Asks whether the receiver would vote for the sender (thesis §9.6). The receiver does not change its term.
   *
   * @param term the term in which the sender would campaign: its current term plus one
   */
  record PreVote(long term, PeerId candidateId, long lastLogIndex, long lastLogTerm) implements RaftMessage {}

  /** The sender would vote for the receiver in {@code term}, the term of the question. */
  record PreVoteGranted(long term, PeerId voterId) implements RaftMessage {}

  record PreVoteRefused(long term, PeerId voterId) implements RaftMessage {}

  /**
   * A candidate asks for a vote (§5.2, §5.4.1).
   *
   * @param leadershipTransfer the leader told the sender to campaign, so voters answer even if they have a leader (thesis §3.10)
   */
  record RequestVote(long term, PeerId candidateId, long lastLogIndex, long lastLogTerm, boolean leadershipTransfer)
      implements RaftMessage {}

  /** The vote is durable. */
  record VoteGranted(long term, PeerId voterId) implements RaftMessage {}

  record VoteRefused(long term, PeerId voterId) implements RaftMessage {}

  /**
   * Sent by the leader to a follower. Without entries it is a heartbeat (§5.2, §5.3).
   *
   * @param round the leader's latest leadership confirmation (§8); the answer returns it
   * @param timeMillis the group's time. Otherwise each change of leader would lose the time since the last command
   */
  record AppendEntries(long term, PeerId leaderId, long prevLogIndex, long prevLogTerm, List<LogEntry> entries,
      long leaderCommit, long round, long timeMillis) implements RaftMessage {
    public AppendEntries {
      entries = List.copyOf(entries);
    }

    /** The message as a witness gets it. */
    public AppendEntries withoutPayloads() {
      List<LogEntry> bare = entries.stream().map(LogEntry::withoutPayload).toList();
      return new AppendEntries(term, leaderId, prevLogIndex, prevLogTerm, bare, leaderCommit, round, timeMillis);
    }
  }

  /** The follower's log matches the leader's up to {@code matchIndex}, and is durable up to there. */
  record AppendAccepted(long term, PeerId followerId, long matchIndex, long round) implements RaftMessage {}

  /**
   * The logs differ at {@code prevLogIndex}. The leader can skip all of {@code conflictTerm} at once (§5.3).
   *
   * @param conflictTerm the follower's term at {@code prevLogIndex}, or 0 if its log is shorter
   * @param conflictFirstIndex the follower's first entry of that term, or its last index plus one if {@code conflictTerm} is 0
   */
  record AppendRefused(long term, PeerId followerId, long prevLogIndex, long conflictTerm, long conflictFirstIndex,
      long round) implements RaftMessage {}

  /**
   * One chunk of a snapshot (Figure 13).
   *
   * @param membership the group's membership as of {@code lastIncludedIndex}
   * @param offset the position of {@code data} in the snapshot's content, in bytes
   * @param done this is the last chunk
   * @param timeMillis the group's time
   */
  record InstallSnapshot(long term, PeerId leaderId, long lastIncludedIndex, long lastIncludedTerm,
      Membership membership, long offset, byte[] data, boolean done, long timeMillis) implements RaftMessage {
    @Override
    public String toString() {
      return "InstallSnapshot[term=%d, leaderId=%s, lastIncluded=%d/%d, offset=%d, data=%d bytes, done=%s]"
          .formatted(term, leaderId, lastIncludedIndex, lastIncludedTerm, offset, data.length, done);
    }
  }

  /** The follower has stored the snapshot's content before {@code nextOffset} and needs the chunk that begins there. */
  record SnapshotChunkAccepted(long term, PeerId followerId, long lastIncludedIndex, long nextOffset)
      implements RaftMessage {}

  /** The leader asks the receiver to campaign at once and take over (thesis §3.10). */
  record TimeoutNow(long term, PeerId leaderId) implements RaftMessage {}

  /** The messages that let a follower serve reads (thesis §6.4). */
  sealed interface ForReads extends RaftMessage {}

  /** A read has arrived at the follower, which is still in this term. So the message also confirms the leadership for that read. */
  @Since(5)
  record AskReadIndex(long term, PeerId followerId, long readId) implements ForReads {}

  /** The read must see the entry at {@code readIndex}, which has this term. Above {@code commitIndex}, it counts as an {@link Offer}. */
  @Since(5)
  record ReadIndex(long term, PeerId leaderId, long readId, long readIndex, long commitIndex) implements ForReads {}

  /** The follower has queries that depend on how soon it learns of commits. */
  @Since(5)
  record AskCommitNotices(long term, PeerId followerId) implements ForReads {}

  /** The entry at {@code commitIndex} is committed, and has this term. */
  @Since(5)
  record CommitNotice(long term, PeerId leaderId, long commitIndex) implements ForReads {}

  /**
   * The leader's log is on its disk up to {@code durableIndex}, and that entry has this term. The leader and the receiver are a quorum.
   *
   * @param proposals those of the receiver's node
   */
  @Since(5)
  record Offer(long term, PeerId leaderId, long durableIndex, List<ProposalIndex> proposals) implements RaftMessage {
    public Offer {
      proposals = List.copyOf(proposals);
    }
  }

  /** The leader has appended this request's command at {@code index}, in the term of the offer. */
  @Since(5)
  record ProposalIndex(long runId, long requestId, long index) {}
}
