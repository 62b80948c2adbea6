package io.flotilla.raft;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What the caller of {@link RaftCore} must do after a step, in list order. */
public sealed interface Effect {
  /**
   * Make the term, the vote and the entries durable in one atomic write. The entries replace everything in the log from the index of the first
   * one on. Answered by {@link Input.PersistedUpTo}. Several of these effects may be written together.
   *
   * @param writeNumber increases by one with each write
   * @param appliedIndex the state machine has applied the log up to this index
   * @param entries empty if only the term or the vote changed
   */
  record Persist(long writeNumber, long currentTerm, Optional<PeerId> votedFor, long appliedIndex, List<LogEntry> entries)
      implements Effect {}

  record Send(PeerId to, RaftMessage message) implements Effect {}

  /**
   * Send the chunk of the saved snapshot that begins at {@code offset}, with the group's term and time. If that snapshot no longer exists,
   * report {@link Input.SnapshotGone}.
   */
  record SendSnapshotChunk(PeerId to, long term, long timeMillis, long lastIncludedIndex, long offset, long maxBytes) implements Effect {}

  /**
   * Read the entries after {@code prevLogIndex} from the journal and send up to {@code maxBytes} of them in one
   * {@link RaftMessage.AppendEntries}. The other components are fields of that message.
   * Answered by {@link Input.StoredEntriesSent}. If the journal no longer has the entries, do nothing:
   * the core will ask again.
   */
  record SendStoredEntries(PeerId to, long term, long prevLogIndex, long leaderCommit, long round, long timeMillis, long maxBytes)
      implements Effect {
    /** The journal may end with entries that are not committed. A witness must not get those. */
    public int maxEntries() {
      return to.isWitness() ? Math.clamp(leaderCommit - prevLogIndex, 0, Integer.MAX_VALUE) : Integer.MAX_VALUE;
    }
  }

  /** Start or restart the timer. Its delay is random in [{@code min}, {@code max}), or exactly {@code min} if they are equal. */
  record SetTimer(Timer timer, Duration min, Duration max) implements Effect {}

  record CancelTimer(Timer timer) implements Effect {}

  /** Apply these committed entries, in order. While a replica runs, no entry comes twice, and only an installed snapshot can skip entries. */
  record ApplyCommitted(List<LogEntry> entries) implements Effect {}

  /** The proposals are in the leader's log from {@code firstIndex} on, with {@code term}. Whether they will be committed is not known yet. */
  record Accepted(List<Input.Proposal> proposals, long firstIndex, long term) implements Effect {}

  /** The proposals are in no log, because this replica is not the leader or is handing over its leadership. */
  record Refused(List<Input.Proposal> proposals, Optional<PeerId> leaderId) implements Effect {}

  /** These reads are linearizable if they are answered after everything up to and including {@code readIndex} is applied. */
  record ReadReady(List<Long> readIds, long readIndex) implements Effect {}

  record ReadRefused(List<Long> readIds, Optional<PeerId> leaderId) implements Effect {}

  /**
   * The role, the term or the known leader changed. A replica that no longer leads cannot know what becomes of the proposals that it accepted
   * but did not commit.
   */
  record RoleChanged(Role role, long term, Optional<PeerId> leaderId, RoleReason reason) implements Effect {}

  /**
   * Store the chunk at its offset, then report {@link Input.SnapshotChunkStored}. A chunk at offset 0 starts a new snapshot. Store the chunks in
   * the order of these effects. Otherwise a late chunk of an earlier snapshot could get into this one.
   */
  record StoreSnapshotChunk(RaftMessage.InstallSnapshot chunk) implements Effect {}

  /**
   * All chunks are stored. Make them the durable snapshot, drop the part of the log that the snapshot covers or contradicts, restore the state
   * machine, then report {@link Input.SnapshotInstalled}.
   */
  record InstallSnapshot(long lastIncludedIndex, long lastIncludedTerm, Membership membership) implements Effect {}

  record MembershipChangeEnded(long requestId, ChangeOutcome outcome) implements Effect {}

  record TransferEnded(long requestId, ChangeOutcome outcome) implements Effect {}

  /** A voter has forgotten entries that it had acknowledged. Operators must learn of it. */
  sealed interface LogAlarm extends Effect {}

  /** The leader's entry at {@code index} does not fit a committed entry. Take no more steps, and quarantine this replica. */
  record LogContradicted(PeerId leaderId, long index, long term, long committedIndex, long committedTerm) implements LogAlarm {}

  /** The follower no longer has the log up to {@code matchIndex}. Reported once. */
  record LogLost(PeerId follower, long matchIndex) implements LogAlarm {}

  /** Have the follower quarantined, after {@link LogLost}. Repeated until it stops. */
  record QuarantineFollower(PeerId follower, long matchIndex) implements LogAlarm {}

  /** The follower still runs, so the leader sends it the lost entries again. */
  record LogResent(PeerId follower) implements LogAlarm {}

  /** The result of a membership change or a leadership transfer. */
  sealed interface ChangeOutcome {
    record Done() implements ChangeOutcome {}

    record NotLeader(Optional<PeerId> leaderId) implements ChangeOutcome {}

    /** The change was not made, for this reason. */
    record Rejected(String reason) implements ChangeOutcome {}

    /** This replica lost its leadership during the change, or it told a successor to campaign and saw no result. The change may still complete. */
    record OutcomeUnknown() implements ChangeOutcome {}
  }
}
