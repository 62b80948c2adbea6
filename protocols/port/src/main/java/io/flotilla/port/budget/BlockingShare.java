package io.flotilla.port.budget;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A {@link Share} for a thread that may wait for room. */
public record BlockingShare(Share share, Duration maxWait) {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

  /** See {@link Share#tryGrowTo}. If no room comes in time, this closes the share and returns false. */
  public boolean growTo(long bytes, long finalBytes) {
    CountDownLatch room = new CountDownLatch(1);
    boolean hasRoom = share.growTo(bytes, finalBytes, room::countDown) || await(room);
    if (!hasRoom) {
      share.close();
    }
    return hasRoom;
  }

  /** The waiting thread looks for stalled clients itself, so the budget needs no timer. */
  private boolean await(CountDownLatch room) {
    try {
      for (long leftNanos = maxWait.toNanos(); leftNanos > 0; leftNanos -= CHECK_INTERVAL.toNanos()) {
        if (room.await(Math.min(leftNanos, CHECK_INTERVAL.toNanos()), TimeUnit.NANOSECONDS)) {
          return true;
        }
        share.budget().endStalled();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return room.getCount() == 0;
  }
}
