package io.flotilla.zookeeper.socket;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/** The memory for the requests of all connections. Large frames that do not fit wait in the order of their arrival. */
final class RequestMemory {
  /** A connection whose next frame waits for room. */
  interface Waiter {
    /** It is this waiter's turn, and it must take its room now. */
    void onRoom();
  }

  static final int UNPARSED_SHARE = 4;

  private final long limitBytes;
  private final SequencedSet<Waiter> waiters = new LinkedHashSet<>();
  private long frameBytes;
  private long unparsedBytes;

  RequestMemory(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  boolean hasRoom() {
    return waiters.isEmpty() && frameBytes < limitBytes;
  }

  /** Unparsed bytes only slow the reads down. If they kept frames out, all connections could wait for each other. */
  boolean allowsLargeReads() {
    return waiters.isEmpty() && usedBytes() < limitBytes && unparsedBytes < limitBytes / UNPARSED_SHARE;
  }

  void take(long bytes) {
    frameBytes += bytes;
  }

  void release(long bytes) {
    frameBytes -= bytes;
    while (frameBytes < limitBytes && !waiters.isEmpty()) {
      waiters.removeFirst().onRoom();
    }
  }

  /** Counts what a paused connection has read beyond its last frame. The change may be negative. */
  void addUnparsed(long bytes) {
    unparsedBytes += bytes;
  }

  void await(Waiter waiter) {
    waiters.add(waiter);
  }

  void forget(Waiter waiter) {
    waiters.remove(waiter);
  }

  boolean hasWaiters() {
    return !waiters.isEmpty();
  }

  long usedBytes() {
    return frameBytes + unparsedBytes;
  }
}
