package io.flotilla.s3;

import io.flotilla.s3.wire.S3Error;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** An amount of something that all requests share. Thread-safe. */
final class Quota {
  static final Duration USUAL_WAIT = Duration.ofSeconds(10);

  private final String users;
  private final int total;
  private final Duration maxWait;
  private final Semaphore free;

  Quota(String users, long total, Duration maxWait) {
    this.users = users;
    this.total = Math.clamp(total, 1, Integer.MAX_VALUE);
    this.maxWait = maxWait;
    free = new Semaphore(this.total, true);
  }

  Share newShare() {
    return new Share();
  }

  /** The part of one request. */
  final class Share implements AutoCloseable {
    private int held;

    /** Waits for room, and refuses the request if none comes. */
    void reserve(long amount) {
      int wanted = Math.clamp(amount, 0, total - held);
      try {
        if (free.tryAcquire(wanted, maxWait.toNanos(), TimeUnit.NANOSECONDS)) {
          held += wanted;
          return;
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      throw S3Error.SLOW_DOWN.because("overloaded: too many " + users + " in progress");
    }

    @Override
    public void close() {
      free.release(held);
    }
  }
}
