package io.flotilla.soak.host;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeoutException;

/** The one clock of a run. It is monotonic, and starts with the program. */
public final class Time {
  private static final long ORIGIN_NANOS = System.nanoTime();
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** Something to wait for. */
  public interface Condition {
    boolean holds() throws IOException, InterruptedException;
  }

  private Time() {}

  public static long nowNanos() {
    return System.nanoTime() - ORIGIN_NANOS;
  }

  /** Minutes and seconds since the start, such as 12:05. */
  public static String text(long nanos) {
    Duration time = Duration.ofNanos(nanos);
    return String.format(Locale.ROOT, "%d:%02d", time.toMinutes(), time.toSecondsPart());
  }

  /** Whether the condition came true within the limit. */
  public static boolean holdsWithin(Duration limit, Condition condition) throws IOException, InterruptedException {
    long deadlineNanos = nowNanos() + limit.toNanos();
    while (!condition.holds()) {
      if (nowNanos() > deadlineNanos) {
        return false;
      }
      Thread.sleep(POLL_INTERVAL);
    }
    return true;
  }

  public static void await(String what, Duration limit, Condition condition) throws IOException, InterruptedException, TimeoutException {
    if (!holdsWithin(limit, condition)) {
      throw new TimeoutException("waited %d s for %s".formatted(limit.toSeconds(), what));
    }
  }
}
