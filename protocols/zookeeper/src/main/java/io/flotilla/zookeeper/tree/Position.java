package io.flotilla.zookeeper.tree;

/**
 * A place in the sequence of changes, the same on every replica.
 *
 * @param zxid all changes up to this zxid lie before the place
 * @param more and so many further changes. A page may end inside a zxid, because the end of a session can delete many znodes
 */
public record Position(long zxid, int more) implements Comparable<Position> {
  public static Position after(long zxid) {
    return new Position(zxid, 0);
  }

  /** The same place, in terms of the change that follows it. */
  public Position before(TreeChange next) {
    return next.zxid() == zxid + 1 ? this : after(next.zxid() - 1);
  }

  /** Only for a position that {@link #before} has returned. */
  public Position plusOne() {
    return new Position(zxid, more + 1);
  }

  public boolean isBefore(Position other) {
    return compareTo(other) < 0;
  }

  @Override
  public int compareTo(Position other) {
    return zxid != other.zxid ? Long.compare(zxid, other.zxid) : Integer.compare(more, other.more);
  }
}
