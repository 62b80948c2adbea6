package io.flotilla.net;

/**
 * Limits one kind of thing, such as a port's connections. Its owner counts the things, and reports the total after each
 * change. So nothing can be returned twice. Thread-safe.
 */
public interface Allowance {
  /** Holds room for this many things, or for as many as possible, and returns that number. It frees any other room. */
  int holdUpTo(long count);

  /** Holds room for at least this many things, if possible. It frees nothing. */
  boolean tryHold(long count);

  /** The most things that it could hold now. */
  int limit();

  /** A limit that takes nothing from a {@link ConnectionPool}. */
  record Fixed(int limit) implements Allowance {
    @Override
    public int holdUpTo(long count) {
      return Math.clamp(count, 0, limit);
    }

    @Override
    public boolean tryHold(long count) {
      return count <= limit;
    }
  }
}
