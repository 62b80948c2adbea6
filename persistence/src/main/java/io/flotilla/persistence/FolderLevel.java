package io.flotilla.persistence;

/**
 * The level of a node's data folder. A program whose highest level is lower refuses the folder. So the folder must be
 * raised before any data of that level can reach it. Thread-safe.
 */
public interface FolderLevel {
  /** The current level. This call is quick. */
  int level();

  /** The highest level of the program that created the folder. */
  int creatorLevel();

  /**
   * Raises the level, unless it is that high already. Blocks until the new level is durable.
   *
   * @throws java.io.UncheckedIOException the disk failed. Then the folder may have the old level or the new one
   */
  void raiseTo(int level);
}
