package io.flotilla.spring;

import java.util.concurrent.TimeUnit;

/** Counts a provider's locks, from their request until their refusal or their unlock. Thread-safe. */
final class OpenLocks {
  private int count;
  private boolean isClosed;

  /** False after {@link #close}. */
  synchronized boolean maybeBegin() {
    if (!isClosed) {
      count++;
    }
    return !isClosed;
  }

  synchronized void end() {
    count--;
    notifyAll();
  }

  /** Waits for the open locks as long as a registry does. */
  synchronized void close() {
    isClosed = true;
    long untilNanos = System.nanoTime() + Acquisitions.UNLOCK_LIMIT.toNanos();
    try {
      while (count > 0 && System.nanoTime() - untilNanos < 0) {
        TimeUnit.NANOSECONDS.timedWait(this, untilNanos - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
