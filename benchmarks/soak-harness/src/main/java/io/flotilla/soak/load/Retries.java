package io.flotilla.soak.load;

import io.flotilla.soak.host.Time;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;

/** For the calls before and after the faults, which must succeed. They must be safe to repeat. */
final class Retries {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Duration PAUSE = Duration.ofMillis(500);

  private Retries() {}

  static <T> T untilAnswered(String what, Callable<T> call) throws InterruptedException, TimeoutException {
    long deadlineNanos = Time.nowNanos() + LIMIT.toNanos();
    while (true) {
      try {
        return call.call();
      } catch (Exception failure) {
        if (Time.nowNanos() > deadlineNanos) {
          throw new TimeoutException("%s has failed for %d s: %s".formatted(what, LIMIT.toSeconds(), failure));
        }
        Thread.sleep(PAUSE);
      }
    }
  }
}
