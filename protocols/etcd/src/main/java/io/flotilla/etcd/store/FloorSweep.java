package io.flotilla.etcd.store;

import io.flotilla.codec.Since;

/**
 * How far the sweep has come at the floor itself. The changes there stay, because a watcher may start at the floor. But
 * if they have replaced much data, the sweep drops that data. Otherwise deleting everything and compacting would free
 * nothing until the next revision, which a full store refuses. A little data under a quota only leaves the index, which
 * the meters count. Its values stay for the watchers.
 *
 * @param next the first change that has not been examined
 * @param readableFrom reads before this position could miss a dropped version
 */
@Since(FloorSweep.LEVEL)
record FloorSweep(Position next, Position readableFrom) implements MachineState.Part {
  static final int LEVEL = 5;
  /** Below this level, the sweep drops even a little data if it is under a quota. */
  static final int LEVEL_THAT_UNLISTS = 8;
  static final FloorSweep NONE = new FloorSweep(Position.after(0), Position.startOf(0));
  /** A revision within these limits keeps its previous values. They are a part of the replicated rules. */
  static final int MAX_KEPT_CHANGES = 1_000;
  static final long MAX_KEPT_BYTES = 1 << 20;

  /** Whether the version that the change at this position has replaced is no longer in the index. */
  boolean hasUnlistedAt(Position position) {
    return position.isBefore(next) && position.isBefore(readableFrom);
  }
}
