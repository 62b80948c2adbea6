package io.flotilla.codec;

/**
 * The levels of the stored formats and of the messages. A program writes only what the current level allows, so that
 * nodes of two versions can work together. See docs/compatibility.md.
 */
public final class Level {
  /** The level of every group until it is raised. */
  public static final int FIRST = 1;
  /** The highest level that this program knows. */
  public static final int HIGHEST = 6;

  private Level() {}
}
