package io.flotilla.work;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Lets a command wait, for example between two polls. */
public final class Pause {
  private Pause() {}

  /** Waits for this time, or until the thread is interrupted. */
  public static void of(Duration time) throws InterruptedException {
    if (new CountDownLatch(1).await(time.toNanos(), TimeUnit.NANOSECONDS)) {
      throw new IllegalStateException("the latch was never to be released");
    }
  }
}
