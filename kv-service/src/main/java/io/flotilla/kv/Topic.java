package io.flotilla.kv;

import io.flotilla.cluster.sharding.KeyRange;
import java.util.Optional;

/**
 * What a watcher receives: the changes of the keys in a range, or of the locks in it.
 *
 * @param holder only the changes of locks that concern this lease
 */
public record Topic(KeyRange range, boolean isOfLocks, Optional<LeaseId> holder) {
  public static Topic key(String key) {
    return new Topic(KeyRange.only(key), false, Optional.empty());
  }

  public static Topic prefix(String prefix) {
    return new Topic(KeyRange.prefix(prefix), false, Optional.empty());
  }

  public static Topic lock(String name) {
    return new Topic(KeyRange.only(name), true, Optional.empty());
  }

  /** For a lease that waits for a lock. If it watched the whole lock, each handover would wake all waiters. */
  public static Topic turn(Key lock, LeaseId lease) {
    return new Topic(KeyRange.only(lock.toString()), true, Optional.of(lease));
  }

  /** Whether a change in the range belongs to this topic. */
  public boolean includes(Change change) {
    return switch (change) {
      case Change.Put _, Change.Delete _ -> !isOfLocks;
      case Change.Acquire acquire -> isOfLocks && holder.map(acquire.lease()::equals).orElse(true);
      case Change.Release release -> isOfLocks && holder.map(release.lease()::equals).orElse(true);
    };
  }
}
