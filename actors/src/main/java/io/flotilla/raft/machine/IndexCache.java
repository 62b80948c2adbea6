package io.flotilla.raft.machine;

/**
 * A {@link Spilling} that caches a part of its records on disk, in the memory that the node's state leaves free. That memory does
 * not count towards {@link StateMachine#sizeBytes}, so it limits the speed and never the size. No command's result may depend on it.
 * It gets all of the free memory, so only one group of a node may have one.
 */
public interface IndexCache {
  /** Drops entries until the cache fits, and returns its size. Must not block. */
  long shrinkCacheTo(long roomBytes);

  /** Whether {@link #growCache} has work. Must not block. */
  boolean wantsToGrowCache(long roomBytes);

  /** Whether it lacks entries, and has no room for them. Must not block. */
  boolean isCacheTooSmall(long roomBytes);

  /** Reads more entries from the disk. Other work waits meanwhile, so a call should take about a millisecond. */
  void growCache(long roomBytes);
}
