package io.flotilla.etcd.store;

/**
 * The place of a change in the history. A read at a position sees exactly the changes before it.
 *
 * @param number counts the changes of one revision from 0
 */
public record Position(long revision, int number) implements Comparable<Position> {
  public static Position startOf(long revision) {
    return new Position(revision, 0);
  }

  public static Position after(long revision) {
    return startOf(revision + 1);
  }

  public Position plus(int changes) {
    return new Position(revision, number + changes);
  }

  public boolean isBefore(Position other) {
    return compareTo(other) < 0;
  }

  @Override
  public int compareTo(Position other) {
    return revision == other.revision ? Integer.compare(number, other.number) : Long.compare(revision, other.revision);
  }
}
