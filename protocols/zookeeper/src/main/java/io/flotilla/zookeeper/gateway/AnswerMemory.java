package io.flotilla.zookeeper.gateway;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.Executor;

/**
 * The memory for the answers that have not yet gone to their sockets, because they wait for pieces, for the feed or for a renewal.
 * Connections whose answers do not fit wait in the order of their arrival.
 */
final class AnswerMemory {
  /** So much of each connection's answers is not counted. Other clients then cannot keep it from its usual requests. */
  static final int FREE_BYTES = 2 * 1024;

  private record Wish(long bytes, Runnable onRoom) {}

  private final long limitBytes;
  private final Executor soon;
  private final SequencedMap<Share, Wish> waiting = new LinkedHashMap<>();
  private long usedBytes;

  AnswerMemory(long limitBytes, Executor soon) {
    this.limitBytes = limitBytes;
    this.soon = soon;
  }

  Share newShare() {
    return new Share();
  }

  private boolean fits(long bytes) {
    return usedBytes == 0 || usedBytes + bytes <= limitBytes;
  }

  private void admitWaiting() {
    while (!waiting.isEmpty() && fits(waiting.firstEntry().getValue().bytes())) {
      var first = waiting.pollFirstEntry();
      first.getKey().set(first.getValue().bytes(), first.getKey().outboxBytes);
      soon.execute(first.getValue().onRoom());
    }
  }

  /** What one connection holds. */
  final class Share {
    private long batchBytes;
    private long outboxBytes;
    private boolean isClosed;

    /** Takes room for the answers of a request batch. If this returns false, {@code onRoom} runs when the room has been taken. */
    boolean reserve(long bytes, Runnable onRoom) {
      long moreBytes = counted(bytes, outboxBytes) - counted(batchBytes, outboxBytes);
      boolean hasRoom = moreBytes <= 0 || (waiting.isEmpty() && fits(moreBytes));
      if (hasRoom) {
        waiting.remove(this);
      } else {
        waiting.put(this, new Wish(bytes, onRoom));
      }
      set(hasRoom ? bytes : 0, outboxBytes);
      admitWaiting();
      return hasRoom;
    }

    /** The answers of the request batch are in the outbox, which has so many bytes of answers. */
    void onDelivered(long heldBytes) {
      set(0, heldBytes);
      admitWaiting();
    }

    void onOutboxChanged(long heldBytes) {
      set(batchBytes, heldBytes);
      admitWaiting();
    }

    boolean isWaiting() {
      return waiting.containsKey(this);
    }

    boolean isClosed() {
      return isClosed;
    }

    void close() {
      waiting.remove(this);
      onDelivered(0);
      isClosed = true;
    }

    private void set(long nextBatchBytes, long nextOutboxBytes) {
      usedBytes += counted(nextBatchBytes, nextOutboxBytes) - counted(batchBytes, outboxBytes);
      batchBytes = nextBatchBytes;
      outboxBytes = nextOutboxBytes;
    }

    private long counted(long ofBatch, long inOutbox) {
      return isClosed ? 0 : Math.max(0, ofBatch + inOutbox - FREE_BYTES);
    }
  }
}
