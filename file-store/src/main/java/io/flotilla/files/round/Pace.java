package io.flotilla.files.round;

import io.flotilla.files.platform.Threads;
import java.time.Duration;

/** Limits the bytes per second of one thread. */
final class Pace {
  /** Shorter sleeps are not precise. */
  private static final long STEP_NANOS = Duration.ofMillis(10).toNanos();

  private final Threads threads;
  private final double nanosPerByte;
  private long dueNanos;

  Pace(Threads threads, long bytesPerSecond) {
    this.threads = threads;
    this.nanosPerByte = 1e9 / (double) bytesPerSecond;
    this.dueNanos = threads.nanos();
  }

  void after(int bytes) {
    long nowNanos = threads.nanos();
    long aheadNanos = Math.max(dueNanos - nowNanos, -STEP_NANOS) + (long) (bytes * nanosPerByte);
    dueNanos = nowNanos + aheadNanos;
    if (aheadNanos > STEP_NANOS) {
      threads.sleep(Duration.ofNanos(aheadNanos));
    }
  }
}
