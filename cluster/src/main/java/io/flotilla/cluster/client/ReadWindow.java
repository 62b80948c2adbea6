package io.flotilla.cluster.client;

import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Limits the reads in progress, so that their expected replies fit into a memory budget. The other reads wait here. The size of a reply is unknown
 * until it arrives, so it is estimated from recent replies. After a pause the window expects replies of the maximum size.
 *
 * <p>Without this limit, 2,000 concurrent reads of large values would make a leader hold 2,000 large replies in memory at once.
 */
final class ReadWindow {
  /** Smaller replies count as this size. Otherwise a burst of large replies after many small ones would not be limited. */
  private static final long LEAST_BYTES = 8 * 1024;

  /** Each smaller reply lowers the expected size by 1/16, so a single large reply has an effect for a while. */
  private static final int DECAY = 16;

  private final long budgetBytes;
  private final long largestBytes;
  private final Set<PendingRequest> waiting = new LinkedHashSet<>();
  private long expectedBytes;
  private int underWay;

  /**
   * Creates a window that at first expects replies of the maximum size.
   *
   * @param largestBytes the maximum size of one reply
   */
  ReadWindow(long budgetBytes, long largestBytes) {
    this.budgetBytes = budgetBytes;
    this.largestBytes = Math.max(LEAST_BYTES, largestBytes);
    this.expectedBytes = this.largestBytes;
  }

  /** Whether the read may be sent now. Otherwise it waits until {@link #leave} returns it. */
  boolean enter(PendingRequest read) {
    if (!waiting.isEmpty() || !hasRoom()) {
      waiting.add(read);
      return false;
    }
    underWay++;
    return true;
  }

  void onReply(Reply reply) {
    if (reply instanceof Reply.Answered answered) {
      onAnswer(answered.result().length);
    } else if (reply instanceof Reply.Applied indexed) {
      onAnswer(indexed.result().length);
    }
  }

  /** Updates the expected size after a reply. */
  void onAnswer(long bytes) {
    expectedBytes = Math.max(Math.max(bytes, LEAST_BYTES), expectedBytes - expectedBytes / DECAY);
  }

  /** Removes a completed read, whether it was in progress or waiting. Returns the reads that may be sent now, in the order of their arrival. */
  List<PendingRequest> leave(PendingRequest read) {
    if (waiting.remove(read)) {
      return List.of();
    }
    underWay--;
    if (waiting.isEmpty()) {
      return List.of();
    }
    List<PendingRequest> admitted = new ArrayList<>();
    while (!waiting.isEmpty() && hasRoom()) {
      admitted.add(waiting.iterator().next());
      waiting.remove(admitted.getLast());
      underWay++;
    }
    return List.copyOf(admitted);
  }

  /** No read was in progress for a while. The next reads may have larger replies, so the window expects the maximum size again. */
  void onPause() {
    expectedBytes = largestBytes;
  }

  private boolean hasRoom() {
    return underWay == 0 || (underWay + 1) * expectedBytes <= budgetBytes;
  }
}
