package io.flotilla.etcd.store;

import io.flotilla.codec.Since;

/**
 * How far the sweep has come at the floor itself. The changes there stay, because a watcher may start at the floor. But
 * if they have replaced much data, the sweep drops that data. Otherwise deleting everything and compacting would free
 * nothing until the next revision, which a full store refuses.
 *
 * @param next the first change that has not been examined
 * @param readableFrom reads before this position could miss a dropped version
 */
@Since(FloorSweep.LEVEL)
record FloorSweep(Position next, Position readableFrom) implements MachineState.Part {
  static final int LEVEL = 5;
  static final FloorSweep NONE = new FloorSweep(Position.after(0), Position.startOf(0));
  /** A revision within these limits keeps its previous values. They are a part of the replicated rules. */
  static final int MAX_KEPT_CHANGES = 1_000;
  static final long MAX_KEPT_BYTES = 1 << 20;
}
