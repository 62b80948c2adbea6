package io.flotilla.raft;

/**
 * What a leader may send to a witness. It is not stored. {@link Witnesses} has the rules.
 *
 * @param releasedIndex a witness may get the entries up to here. It never falls within a term
 * @param alone whether the leader commits with the witness, because too few data voters keep up
 * @param awaitedIndex an entry that was not committed at {@code sinceNanos}
 */
public record WitnessFeed(long releasedIndex, boolean alone, long awaitedIndex, long sinceNanos) {
  /**
   * The feed of a new leader. After an election it begins alone, because the former leader is probably dead. Otherwise each
   * failover would take a second timeout.
   */
  static WitnessFeed first(long termStartIndex, boolean electedByTransfer, long nowNanos) {
    return new WitnessFeed(0, !electedByTransfer, termStartIndex, nowNanos);
  }

  WitnessFeed releasing(long index) {
    return new WitnessFeed(Math.max(releasedIndex, index), alone, awaitedIndex, sinceNanos);
  }

  WitnessFeed goingAlone() {
    return new WitnessFeed(releasedIndex, true, awaitedIndex, sinceNanos);
  }

  /** The data voters have the awaited entry. Now the leader waits for this one. */
  WitnessFeed awaiting(long index, long nowNanos) {
    return new WitnessFeed(releasedIndex, false, index, index == awaitedIndex ? sinceNanos : nowNanos);
  }
}
