package io.flotilla.persistence;

/** A position among keys that are ordered by their unsigned bytes. It begins at no key. Not thread-safe. */
public interface KeyCursor<V> {
  /** Moves to the lowest key that is not below this one. */
  void seek(byte[] key);

  /** Moves to the highest key below this one. */
  void seekBefore(byte[] key);

  /** Moves to the next higher key. The cursor must be at a key. */
  void next();

  /** Moves to the next lower key. The cursor must be at a key. */
  void previous();

  /** The current key, or null if the latest move found none. Do not change the array. */
  byte[] key();

  /** The value of the current key. */
  V value();
}
