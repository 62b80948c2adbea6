package io.flotilla.cluster.register;

import io.flotilla.codec.Since;
import java.util.Comparator;

/** Orders the attempts of all proposers. {@code proposer} is a random number that a proposer draws at its start. */
@Since(2)
public record Ballot(long epoch, long counter, long proposer) implements Comparable<Ballot> {
  static final Ballot NONE = startOf(0);

  /** The epoch comes first. Otherwise a tombstone that one acceptor has kept could hide a write that began from nothing. */
  private static final Comparator<Ballot> ORDER =
      Comparator.comparingLong(Ballot::epoch).thenComparingLong(Ballot::counter).thenComparingLong(Ballot::proposer);

  /** Below the ballots of this epoch, whose counters are positive, and above those of earlier epochs. */
  static Ballot startOf(long epoch) {
    return new Ballot(epoch, 0, 0);
  }

  boolean isAbove(Ballot other) {
    return compareTo(other) > 0;
  }

  @Override
  public int compareTo(Ballot other) {
    return ORDER.compare(this, other);
  }
}
