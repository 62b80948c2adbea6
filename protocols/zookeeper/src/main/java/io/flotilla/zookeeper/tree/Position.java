package io.flotilla.zookeeper.tree;

/**
 * A place in the sequence of changes, the same on every replica.
 *
 * @param zxid all changes up to this zxid lie before the place
 * @param more and so many further changes. A page may end inside a zxid, because the end of a session can delete many znodes
 */
public record Position(long zxid, int more) {
  public static Position after(long zxid) {
    return new Position(zxid, 0);
  }
}
