package io.flotilla.kv.salvage;

import io.flotilla.cluster.sharding.KeyRange;
import java.util.Optional;

/**
 * The best that the replicas have of a range of keys.
 *
 * @param group the group whose replica has the keys; empty if they are {@link State#MISSING}
 * @param revision that replica has no later change of the keys
 * @param other the group that has, or may have, later writes; empty if there is none, or if it is not known
 */
public record Source(KeyRange range, State state, Optional<GroupId> group, long revision, Optional<String> other) {
  /** From the best to the worst. */
  public enum State {
    /** The keys have every acknowledged write. */
    CURRENT,
    /** The group has no majority, so the keys may lack their last writes. */
    MINORITY,
    /** No group served the keys, because they were moving. The move may have gone on in the other group. */
    IN_MOVE,
    /** The keys have moved to the other group since. They lack all writes from then on. */
    OUTDATED,
    /** The group has only some of the keys, because it was copying, deleting or restoring them. */
    PARTIAL,
    MISSING
  }

  /** Whether keys or writes are certainly lost, and not only perhaps the last ones. */
  public boolean isLoss() {
    return state.compareTo(State.OUTDATED) >= 0;
  }

  /**
   * Whether an earlier backup has more of the range. Revisions of a range never fall, even when it moves. So a backup
   * with a higher one is newer than the replica, whose node may have been down for long.
   *
   * @param backupRevision the highest revision of the backup's keys in the range
   */
  public boolean isWorseThanBackup(long backupRevision) {
    return switch (state) {
      case CURRENT -> false;
      case MINORITY, IN_MOVE, OUTDATED -> backupRevision > revision;
      case PARTIAL, MISSING -> true;
    };
  }

  Source withRange(KeyRange next) {
    return new Source(next, state, group, revision, other);
  }
}
