package io.flotilla.raft;

import static io.flotilla.raft.Checks.check;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The state of one replica (Figure 2). The term, the vote and the log may be ahead of the disk. {@link Writes} lists the difference, and no vote
 * or acknowledgement is sent before it is durable.
 *
 * @param log the entries in memory; earlier ones are applied and on disk
 * @param commitIndex the highest index known to be committed
 * @param lastApplied the highest index that the state machine has reported as applied
 * @param time the group's time, as measured by the leader or last received by a follower
 * @param snapshotIndex the last index covered by the latest durable snapshot, or 0 without a snapshot
 * @param storedIndex the disk has this entry's term and all entries after it. Followers that are behind the log in memory get entries from there
 * @param catchUpMark defines when a replica has caught up
 * @param lostNodes the nodes that an operator has declared lost, for {@link Quorum}. Normally empty, and never stored
 */
public record RaftState(PeerId self, RaftSettings settings, long currentTerm, Optional<PeerId> votedFor, EntryLog log,
    long commitIndex, long lastApplied, long snapshotIndex, long storedIndex, Writes writes, GroupTime time, CatchUpMark catchUpMark,
    Set<String> lostNodes, Liveness liveness, LocalReads localReads, ReceivedOffer offer, Role role) {
  public RaftState {
    check(lastApplied <= commitIndex, "lastApplied %d <= commitIndex %d", lastApplied, commitIndex);
    check(commitIndex <= log.lastIndex(), "commitIndex %d <= lastIndex %d", commitIndex, log.lastIndex());
    check(log.baseIndex() <= lastApplied, "baseIndex %d <= lastApplied %d", log.baseIndex(), lastApplied);
    check(snapshotIndex <= commitIndex, "snapshotIndex %d <= commitIndex %d", snapshotIndex, commitIndex);
    check(writes.durableIndex() <= log.lastIndex(), "durableIndex %d <= lastIndex %d", writes.durableIndex(),
        log.lastIndex());
    check(log.lastTerm() <= currentTerm, "lastTerm %d <= currentTerm %d", log.lastTerm(), currentTerm);
  }

  /** A replica that restarts with all of its log after the latest snapshot. */
  public static RaftState restored(PeerId self, RaftSettings settings, long currentTerm, Optional<PeerId> votedFor, EntryLog log) {
    return restored(self, settings, currentTerm, votedFor, log, log.baseIndex(), log.baseIndex());
  }

  /**
   * A replica as it restarts from its disk: a follower that knows no leader. Only the entries before {@code log} are known to be committed.
   *
   * @param log the end of the log
   */
  public static RaftState restored(PeerId self, RaftSettings settings, long currentTerm, Optional<PeerId> votedFor, EntryLog log,
      long snapshotIndex, long storedIndex) {
    return new RaftState(self, settings, currentTerm, votedFor, log, log.baseIndex(), log.baseIndex(), snapshotIndex,
        storedIndex, Writes.none(log.lastIndex()), new GroupTime(log.lastTimeMillis(), 0), CatchUpMark.UNKNOWN, Set.of(),
        Liveness.AT_START, LocalReads.NONE, ReceivedOffer.NONE, Role.Follower.of(Optional.empty()));
  }

  /** The leader, if this replica knows it. */
  public Optional<PeerId> leaderId() {
    return switch (role) {
      case Role.Follower follower -> follower.leaderId();
      case Role.Leader _ -> Optional.of(self);
      case Role.PreCandidate _, Role.Candidate _ -> Optional.empty();
    };
  }

  /** The membership in force (§6): the latest in the log. */
  public Membership membership() {
    return log.membership();
  }

  /** Whether this replica has caught up with its leader. A stalled replica never has, because the group cannot rely on it. */
  public boolean hasCaughtUp() {
    return leaderId().isPresent() && lastApplied >= catchUpMark.index() && !isStalled();
  }

  public Observations observed() {
    return liveness.observed();
  }

  public boolean isStalled() {
    return observed().health() == Health.STALLED;
  }

  /** Whether this replica's disk is full, or another member's was when it last reported. */
  public boolean knowsFullDisk() {
    Set<PeerId> full = observed().fullDisks();
    return !full.isEmpty() && (full.contains(self) || !Collections.disjoint(full, membership().members()));
  }

  /** Whether enough voters of the membership in force satisfy {@code granted}. */
  public boolean hasQuorum(Predicate<PeerId> granted) {
    return Quorum.has(membership(), lostNodes, granted);
  }

  RaftState withTerm(long term, Optional<PeerId> vote) {
    return new RaftState(self, settings, term, vote, log, commitIndex, lastApplied, snapshotIndex, storedIndex,
        writes, time, catchUpMark, lostNodes, liveness, localReads, offer, role);
  }

  RaftState withLog(EntryLog newLog) {
    return new RaftState(self, settings, currentTerm, votedFor, newLog, commitIndex, lastApplied, snapshotIndex, storedIndex,
        writes, time, catchUpMark, lostNodes, liveness, localReads, offer, role);
  }

  RaftState withCommitIndex(long index) {
    return new RaftState(self, settings, currentTerm, votedFor, log, index, lastApplied, snapshotIndex, storedIndex,
        writes, time, catchUpMark, lostNodes, liveness, localReads, offer, role);
  }

  RaftState withLastApplied(long index) {
    return new RaftState(self, settings, currentTerm, votedFor, log, commitIndex, index, snapshotIndex, storedIndex,
        writes, time, catchUpMark, lostNodes, liveness, localReads, offer, role);
  }

  RaftState withWrites(Writes newWrites) {
    return new RaftState(self, settings, currentTerm, votedFor, log, commitIndex, lastApplied, snapshotIndex, storedIndex,
        newWrites, time, catchUpMark, lostNodes, liveness, localReads, offer, role);
  }

  RaftState withTime(GroupTime newTime) {
    return new RaftState(self, settings, currentTerm, votedFor, log, commitIndex, lastApplied, snapshotIndex, storedIndex,
        writes, newTime, catchUpMark, lostNodes, liveness, localReads, offer, role);
  }

  /** Updates the catch-up mark, because the leader has committed up to {@code index}. Does not change {@code commitIndex}. */
  RaftState withCatchUpMark(long index, long nowNanos) {
    return new RaftState(self, settings, currentTerm, votedFor, log, commitIndex, lastApplied, snapshotIndex, storedIndex, writes, time,
        catchUpMark.heard(index, commitIndex, nowNanos, settings.electionTimeoutMax()), lostNodes, liveness, localReads, offer, role);
  }

  RaftState withLostNodes(Set<String> nodes) {
    return new RaftState(self, settings, currentTerm, votedFor, log, commitIndex, lastApplied, snapshotIndex, storedIndex,
        writes, time, catchUpMark, nodes, liveness, localReads, offer, role);
  }

  RaftState withLiveness(Liveness newLiveness) {
    return new RaftState(self, settings, currentTerm, votedFor, log, commitIndex, lastApplied, snapshotIndex, storedIndex,
        writes, time, catchUpMark, lostNodes, newLiveness, localReads, offer, role);
  }

  RaftState withLocalReads(LocalReads reads) {
    return new RaftState(self, settings, currentTerm, votedFor, log, commitIndex, lastApplied, snapshotIndex, storedIndex,
        writes, time, catchUpMark, lostNodes, liveness, reads, offer, role);
  }

  RaftState withOffer(ReceivedOffer newOffer) {
    return new RaftState(self, settings, currentTerm, votedFor, log, commitIndex, lastApplied, snapshotIndex, storedIndex,
        writes, time, catchUpMark, lostNodes, liveness, localReads, newOffer, role);
  }

  RaftState withRole(Role newRole) {
    return new RaftState(self, settings, currentTerm, votedFor, log, commitIndex, lastApplied, snapshotIndex, storedIndex,
        writes, time, catchUpMark, lostNodes, liveness, localReads, offer, newRole);
  }

  /**
   * The snapshot is durable.
   *
   * @param newStoredIndex the disk has the entries after this index
   * @param newLog the log that remains in memory
   */
  RaftState withSnapshot(long lastIncludedIndex, long newStoredIndex, EntryLog newLog) {
    return new RaftState(self, settings, currentTerm, votedFor, newLog, Math.max(commitIndex, lastIncludedIndex),
        Math.max(lastApplied, lastIncludedIndex), lastIncludedIndex, newStoredIndex,
        writes.withSnapshot(lastIncludedIndex, newLog.lastIndex()), time, catchUpMark, lostNodes, liveness, localReads, offer, role);
  }
}
