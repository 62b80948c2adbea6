package io.flotilla.kv;

import io.flotilla.cluster.sharding.KeyRange;

/** A command of a move of keys from one group to another. The reply is a {@link MoveState}. A repeated or late command changes nothing. */
public sealed interface MoveCommand extends KvCommand {
  /** The number of the move, see {@link io.flotilla.cluster.sharding.Shard.Move}. */
  long number();

  KeyRange range();

  /**
   * Changes how the group holds the range, as {@link Ownership#after} says.
   *
   * @param other the other group of the move
   */
  record Advance(long number, KeyRange range, String other, Step step) implements MoveCommand {}

  /**
   * Adds a copied page to the range that the group takes over.
   *
   * @param pageNumber the number of pages that were imported before. If it is wrong, the page is ignored, because it may be outdated
   */
  record Import(long number, KeyRange range, long pageNumber, CopyPage page) implements MoveCommand {}

  /** The steps of a move, in the order in which they happen. */
  enum Step {
    /** The former group still serves the range, and records which keys change. */
    HAND_OVER,
    /** The new group begins an empty copy. */
    TAKE_OVER,
    /** The former group stops serving the range. */
    FREEZE,
    /** The new group serves the range. */
    ACTIVATE,
    /** The former group deletes some of its records. Repeated until none is left. */
    RELEASE,
    /** After a cancellation, the former group serves the range as before. */
    RESUME,
    /** After a cancellation, the new group deletes some of its copy. Repeated until nothing is left. */
    DISCARD
  }
}
