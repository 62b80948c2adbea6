package io.flotilla.soak.load;

import io.flotilla.soak.check.LockHolders;
import io.flotilla.soak.host.Time;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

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
      hold(holders, token, () -> !isReleased.get() && Time.nowNanos() < untilNanos);
    } finally {
      isReleased.set(true);
    }
  }

  static void hold(LockHolders holders, long token, BooleanSupplier isHeld) throws InterruptedException {
    holders.onAcquired(token, isHeld);
    Thread.sleep(ThreadLocalRandom.current().nextLong(MOST_HOLD_MILLIS));
  }
}
