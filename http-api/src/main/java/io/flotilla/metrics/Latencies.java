package io.flotilla.metrics;

import java.time.Duration;

/** The buckets of all histograms of latencies, so that a dashboard can compare them. */
public final class Latencies {
  private Latencies() {}

  public static Duration[] buckets() {
    return new Duration[] {Duration.ofNanos(500_000), Duration.ofMillis(1), Duration.ofMillis(2), Duration.ofMillis(5),
        Duration.ofMillis(10), Duration.ofMillis(25), Duration.ofMillis(100), Duration.ofMillis(500), Duration.ofSeconds(2)};
  }
}
