package io.flotilla.cluster.client;

import io.flotilla.raft.actor.RaftClientProtocol;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;

/**
 * The highest index of one group that a router has seen. Its queries see at least that index, so its node never goes back in time.
 * While the index is unknown, they are linearizable.
 */
final class Floor {
  /** No replica has this index. */
  static final long UNKNOWN = Long.MAX_VALUE;

  private long index;
  private boolean isKnown;
  /** Earlier attempts may have seen less than the answer that made the floor unknown. */
  private long firstAttempt;

  long index() {
    return isKnown ? index : UNKNOWN;
  }

  /**
   * Learns from a reply.
   *
   * @param sentFloor the floor of its attempt
   * @param nextAttempt the id of the router's next attempt
   */
  void onReply(Reply reply, long sentFloor, long nextAttempt) {
    if (reply instanceof Reply.Answered) { // The answer to a plain read has no index.
      forget(nextAttempt);
    } else if (reply instanceof Reply.Applied(long attempt, long seen, _) && !RaftClientProtocol.isRefusedByCheck(reply)) {
      if (sentFloor != UNKNOWN && seen < sentFloor) { // The group was created again under its name.
        forget(nextAttempt);
      }
      index = Math.max(index, seen);
      isKnown |= sentFloor == UNKNOWN && attempt >= firstAttempt;
    }
  }

  private void forget(long nextAttempt) {
    index = 0;
    isKnown = false;
    firstAttempt = nextAttempt;
  }
}
