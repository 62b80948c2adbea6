package io.flotilla.raft;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** Everything that can happen to a replica, as seen by {@link RaftCore}. */
public sealed interface Input {
  /** The first input after {@link RaftState#restored}. */
  record Started() implements Input {}

  /** Clients' commands, in order. Answered by {@link Effect.Accepted} or {@link Effect.Refused}. */
  record Propose(List<Proposal> proposals) implements Input {
    public Propose {
      proposals = List.copyOf(proposals);
    }
  }

  /**
   * Asks which index must be applied before a read is linearizable. Answered by {@link Effect.ReadReady} or {@link Effect.ReadRefused}.
   *
   * @param readId chosen by the caller. It must not be used again, even after a restart. Otherwise a late answer of the leader
   *     could serve a newer read
   */
  record Read(long readId, ReadMode mode) implements Input {}

  /** Queries have arrived that wait for the next commits, or that must see what this node has just written. */
  record CommitsAwaited() implements Input {}

  record Received(RaftMessage message) implements Input {}

  record TimerFired(Timer timer) implements Input {}

  /** Replaces the earlier observations. It never confirms a read, renews a lease or causes a message. */
  record Observed(Observations observations) implements Input {}

  /** Pulses can no longer replace this resting leader's heartbeats, for example because a follower disagrees with them. */
  record Woken() implements Input {}

  /** All writes requested by {@link Effect.Persist} up to and including {@code writeNumber} are durable. */
  record PersistedUpTo(long writeNumber) implements Input {}

  /**
   * The state machine has applied every command up to and including {@code index}.
   *
   * @param logCacheBytes how much of the log may stay in memory, in addition to the entries that are not yet applied and durable
   * @param forFollowersBytes how much more a leader may keep for followers that lack it
   */
  record AppliedUpTo(long index, long logCacheBytes, long forFollowersBytes) implements Input {}

  /**
   * A snapshot of the state machine as of {@code lastIncludedIndex} is durable.
   *
   * @param storedIndex the disk still has this entry's term and all entries after it
   */
  record SnapshotSaved(long lastIncludedIndex, long storedIndex) implements Input {}

  /** The entries that {@link Effect.SendStoredEntries} asked for were sent, up to {@code lastIndex}. */
  record StoredEntriesSent(PeerId to, long term, long prevLogIndex, long lastIndex) implements Input {}

  /** A message for {@link Effect.SendStoredEntries} or {@link Effect.SendSnapshotChunk} was sent. It reaches up to {@code lastIndex}. */
  record BytesSent(PeerId to, long term, long lastIndex, long bytes) implements Input {}

  /** The snapshot that {@link Effect.SendSnapshotChunk} asked for no longer exists. */
  record SnapshotGone(PeerId to, long lastIncludedIndex) implements Input {}

  /** A chunk from {@link Effect.StoreSnapshotChunk} is stored. */
  record SnapshotChunkStored(long lastIncludedIndex, long nextOffset) implements Input {}

  /** The snapshot from {@link Effect.InstallSnapshot} is durable, and the state machine has received it. */
  record SnapshotInstalled(long lastIncludedIndex, long lastIncludedTerm, Membership membership) implements Input {}

  /** Requests this membership. New voters join as learners until they have caught up (§6). Answered by {@link Effect.MembershipChangeEnded}. */
  record ChangeMembership(long requestId, SortedSet<PeerId> voters, SortedSet<PeerId> learners) implements Input {}

  /** Requests that {@code target} becomes the leader. Answered by {@link Effect.TransferEnded}. */
  record TransferLeadership(long requestId, PeerId target) implements Input {}

  /** An operator has declared these nodes lost: see {@link Quorum}. They replace those of an earlier declaration. */
  record DeclareLost(SortedSet<String> nodes) implements Input {}

  /** A client's command. The core only returns {@code proposalId} to the caller. */
  record Proposal(long proposalId, byte[] payload, Optional<Origin> origin) {
    /** A command that only the leader answers. */
    public Proposal(long proposalId, byte[] payload) {
      this(proposalId, payload, Optional.empty());
    }
  }

  /** The request of a node whose own replica may answer it. That replica gets the ids back in a {@link RaftMessage.ProposalIndex}. */
  record Origin(String node, long runId, long requestId) {}

  /** How the leader makes sure that a read misses no acknowledged write. */
  enum ReadMode {
    /** A majority confirms the leadership after the read has arrived (§8). */
    READ_INDEX,
    /** The same, but a follower asks its leader for the index. */
    READ_INDEX_ANYWHERE,
    /**
     * A majority confirmed the leadership less than a lease ago. This relies on clocks whose rates differ by a bounded factor (thesis §6.4.1).
     */
    LEASE
  }
}
