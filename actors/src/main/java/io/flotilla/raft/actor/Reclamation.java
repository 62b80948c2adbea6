package io.flotilla.raft.actor;

import io.flotilla.persistence.CompactionStep;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.Membership;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.machine.Spilling;
import java.time.Duration;
import java.util.OptionalLong;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Tracks the passes that free a replica's disk space. Each step of a pass is a snapshot that compacts some of the
 * records on disk, and drops the snapshot before it and most of the log. A state in memory needs one step. Not
 * thread-safe.
 */
public final class Reclamation {
  /**
   * Begins the next step, if one is needed. The reply comes at once, so the sender repeats the request. It never leaves
   * its node.
   *
   * @param upToIndex the space that the entries up to here have released is wanted. Empty: the rest of the pass in
   *     progress, and on a full disk whatever is worth a snapshot
   * @param spareBytes how much a snapshot may write
   */
  public record Reclaim(OptionalLong upToIndex, long spareBytes, ActorRef<Status> replyTo) implements RaftPeer.Command {}

  public enum Status {
    DONE,
    WORKING,
    /** The replica must first apply another entry, because two snapshots cannot have the same index. */
    NEEDS_ENTRY,
    NO_ROOM,
    /** The setting {@code snapshot-after-entries} is 0, so the replica keeps its whole log. */
    SNAPSHOTS_OFF,
    NOT_RUNNING
  }

  private static final long MIN_GAIN_BYTES = 256 << 10;
  /** A snapshot is worth writing if it frees one byte for this many of its own. */
  private static final int WRITTEN_PER_GAINED = 16;
  private static final Duration PAUSE_WITHOUT_ROOM = Duration.ofSeconds(15);
  private static final int RETAINED_PER_TAIL = 256;

  private final ReplicaSpec replica;
  private final ReclaimBackoff backoff;
  /** The last applied entry when the latest finished pass began. */
  private long reclaimedIndex;
  /** The same for the pass in progress; 0 if there is none. */
  private long passIndex;
  /** Whether the latest pass may have passed records that were deleted. */
  private boolean hasLeftGarbage;
  /** The index and the size of the latest step's snapshot. */
  private long stepIndex;
  private long stepBytes;
  /** The log that the latest step has kept for followers that were behind. */
  private long keptBytes;
  /** The last applied entry when the replica last asked for another. */
  private long askedIndex = -1;
  private boolean isInStep;
  /** Set by the snapshot's thread. */
  private volatile CompactionStep compaction = CompactionStep.FINISHED;
  private OptionalLong pauseEndNanos = OptionalLong.empty();

  Reclamation(ReplicaSpec replica) {
    this.replica = replica;
    this.backoff = new ReclaimBackoff(replica.clock());
  }

  /** How much log each step keeps. Any replica may become the leader of one that has missed the latest deletions. */
  static long tailBytes(RaftGroupSettings settings, Membership membership) {
    return membership.members().size() > 1 ? settings.retainLogBytes() / RETAINED_PER_TAIL : 0;
  }

  /** Only automatic work on a disk that stays full backs off. */
  void onRequest(Reclaim request) {
    if (request.upToIndex().isPresent() || replica.hasRoom().getAsBoolean()) {
      backoff.reset();
    }
  }

  /** {@code logBytes}: the log since the latest snapshot. {@code snapshotBytes}: the next one, without its files. */
  boolean isNeeded(Reclaim request, RaftState state, Spilling.Usage records, long logBytes, long snapshotBytes,
      long awaitedMatchIndex) {
    long releasedBytes = awaitedMatchIndex >= stepIndex ? keptBytes : 0;
    if (request.upToIndex().isPresent()) {
      long upToIndex = request.upToIndex().getAsLong();
      return reclaimedIndex < upToIndex || (releasedBytes > 0 && stepIndex <= upToIndex);
    }
    long gainBytes = stepBytes + logBytes + releasedBytes - snapshotBytes;
    boolean isWorthwhile = hasLeftGarbage || hasChangedSinceStep(state, records)
        || gainBytes >= Math.max(MIN_GAIN_BYTES, snapshotBytes / WRITTEN_PER_GAINED);
    return passIndex > 0 || (isWorthwhile && !replica.hasRoom().getAsBoolean());
  }

  /** Nothing is known about the garbage of another snapshot, such as the one from which the replica has started. */
  private boolean hasChangedSinceStep(RaftState state, Spilling.Usage records) {
    return state.snapshotIndex() != stepIndex || (records.isOnDisk() && records.treeBytes() > 0);
  }

  /** Whether the latest pass has just lacked room. */
  boolean isPaused() {
    return pauseEndNanos.isPresent() && replica.clock().nanos() - pauseEndNanos.getAsLong() < 0;
  }

  boolean isBackingOff() {
    return backoff.isPaused();
  }

  void onEntryNeeded(RaftState state) {
    if (askedIndex == state.lastApplied()) {
      backoff.pause();
    }
    askedIndex = state.lastApplied();
  }

  boolean isInStep() {
    return isInStep;
  }

  void beginStep(RaftState state, Spilling.Usage records, long snapshotBytes) {
    if (passIndex == 0) {
      passIndex = state.lastApplied();
      hasLeftGarbage = false;
    } else {
      hasLeftGarbage |= hasChangedSinceStep(state, records);
    }
    stepBytes = snapshotBytes;
    compaction = CompactionStep.FINISHED;
    isInStep = true;
  }

  SnapshotContent withCompaction(SnapshotContent content) {
    return content instanceof SpilledContent(var rest, var spill)
        ? new SpilledContent(rest, spill.compacting(step -> compaction = step))
        : content;
  }

  void onSaved(long lastIncludedIndex, long surplusBytes) {
    isInStep = false;
    stepIndex = lastIncludedIndex;
    keptBytes = surplusBytes;
    if (compaction != CompactionStep.UNFINISHED) {
      backoff.pause();
    }
    switch (compaction) {
      case UNFINISHED -> { }
      case FINISHED -> {
        reclaimedIndex = passIndex;
        passIndex = 0;
      }
      case LACKED_ROOM -> {
        pauseEndNanos = OptionalLong.of(replica.clock().nanos() + PAUSE_WITHOUT_ROOM.toNanos());
        hasLeftGarbage = true;
        passIndex = 0;
      }
    }
  }

  void onNotSaved() {
    isInStep = false;
  }
}
