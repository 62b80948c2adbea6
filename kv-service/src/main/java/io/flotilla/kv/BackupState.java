package io.flotilla.kv;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * What a backup or a restore must know about a group.
 *
 * @param served the ranges that the group serves
 * @param restore the latest one. It stays after its end, so that late commands have no effect
 */
@Since(2)
public record BackupState(int level, long revision, List<KeyRange> served, Contents contents, Optional<Hold> hold,
    Optional<Restore> restore) {
  public static final RecordCodec<BackupState> CODEC = RecordCodec.of(BackupState.class);
  /**
   * What is in the group.
   *
   * @param hasPreparedWrites whether a part of a transaction has voted yes, and may still change keys
   * @param hasOverdueVote whether the coordinator of such a part has probably died
   */
  @Since(2)
  public record Contents(long keys, long leases, boolean hasPreparedWrites, boolean hasOverdueVote, boolean isMoving,
      boolean hasCacheHolds) {
    public boolean isUnused() {
      return keys == 0 && leases == 0 && !hasPreparedWrites;
    }
  }

  /**
   * The group's part in a backup.
   *
   * @param index of the log entry at which the write freeze began
   * @param isCut false while writes wait, and true while the replicas keep their views
   * @param untilMillis it ends when the group's time has passed this
   */
  @Since(2)
  public record Hold(UUID id, UUID owner, long index, boolean isCut, long untilMillis) {
    public Hold asCut(long millis) {
      return new Hold(id, owner, index, true, millis);
    }
  }

  /**
   * A group's part in a restore.
   *
   * @param revision at which all groups will continue. It identifies the restore, and is higher for a later one
   * @param backup the SHA-256 of its file, so that no other file can continue it
   */
  @Since(2)
  public record Restore(long revision, String backup, Phase phase) {
    public Restore withPhase(Phase next) {
      return new Restore(revision, backup, next);
    }
  }

  /** How far a restore is in one group. */
  public enum Phase { CLOSED, OPENED, ABANDONED }

  public Optional<Hold> holdOf(UUID id) {
    return hold.filter(current -> current.id.equals(id));
  }

  public boolean isIn(Phase phase, long restoreRevision) {
    return restore.filter(latest -> latest.revision == restoreRevision && latest.phase == phase).isPresent();
  }

  public boolean isClosedFor(long restoreRevision) {
    return isIn(Phase.CLOSED, restoreRevision);
  }

  public boolean isClosed() {
    return restore.filter(latest -> latest.phase == Phase.CLOSED).isPresent();
  }

  /**
   * Whether the group has taken part in this restore or in a later one. A group that had no shards then knows that only by
   * the revision that came with its first shard.
   */
  public boolean hasSeen(long restoreRevision) {
    return revision >= restoreRevision || restore.filter(latest -> latest.revision >= restoreRevision).isPresent();
  }
}
