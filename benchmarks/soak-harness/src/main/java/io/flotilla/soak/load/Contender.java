package io.flotilla.soak.load;

import io.flotilla.soak.check.LockHolders;
import io.flotilla.soak.host.Time;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;

/** One client of a lock. */
interface Contender extends AutoCloseable {
  Duration WAIT = Duration.ofSeconds(5);
  long MOST_HOLD_MILLIS = 500;

  /** Holds the lock for a moment, or waits until its holder has released it. */
  void compete() throws Exception;

  @Override
  void close();

  /** The lock counts as held until this method returns, but not after the time at which it could have expired. */
  static void hold(LockHolders holders, long token, long untilNanos) throws InterruptedException {
    AtomicBoolean isReleased = new AtomicBoolean();
    try {
      holders.onAcquired(token, () -> !isReleased.get() && Time.nowNanos() < untilNanos);
      Thread.sleep(ThreadLocalRandom.current().nextLong(MOST_HOLD_MILLIS));
    } finally {
      isReleased.set(true);
    }
  }
}
