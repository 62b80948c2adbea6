package io.flotilla.traffic;

import java.time.Duration;
import java.util.OptionalLong;

/** Keeps one kind of event from flooding the log. It admits a burst of lines, and then one in each interval. Thread-safe. */
public final class LogLimiter {
  private final int burst;
  private final long intervalNanos;
  /** When the lines so far no longer count against the limit. */
  private OptionalLong paidNanos = OptionalLong.empty();
  private long suppressed;

  public LogLimiter(int burst, Duration interval) {
    this.burst = burst;
    this.intervalNanos = interval.toNanos();
  }

  /** If a line is due, returns the number of events that got none since the last line. */
  public synchronized OptionalLong maybeAdmit(long nowNanos) {
    long owedNanos = Math.max(0, paidNanos.orElse(nowNanos) - nowNanos);
    if (owedNanos > (burst - 1) * intervalNanos) {
      suppressed++;
      return OptionalLong.empty();
    }
    paidNanos = OptionalLong.of(nowNanos + owedNanos + intervalNanos);
    long skipped = suppressed;
    suppressed = 0;
    return OptionalLong.of(skipped);
  }
}
