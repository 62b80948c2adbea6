package io.flotilla.raft;

/** The highest offer that a follower has got: the leader of {@code term} has its log on disk up to {@code index}. */
public record ReceivedOffer(long term, long index) {
  static final ReceivedOffer NONE = new ReceivedOffer(0, 0);

  ReceivedOffer raisedTo(long currentTerm, long offeredIndex) {
    return new ReceivedOffer(currentTerm, term == currentTerm ? Math.max(index, offeredIndex) : offeredIndex);
  }
}
