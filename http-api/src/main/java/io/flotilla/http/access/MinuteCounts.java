package io.flotilla.http.access;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Counts events by their source, and starts again each minute. Thread-safe. */
final class MinuteCounts {
  static final Duration WINDOW = Duration.ofMinutes(1);

  /** Further sources share one count. Otherwise strangers could fill the memory. */
  private static final int MAX_SOURCES = 10_000;

  private final Map<String, Long> counts = new HashMap<>();
  private long startedNanos = System.nanoTime();

  /** Returns the source's count in this minute, including this event. */
  synchronized long add(String source) {
    if (System.nanoTime() - startedNanos > WINDOW.toNanos()) {
      startedNanos = System.nanoTime();
      counts.clear();
    }
    return counts.merge(counts.size() < MAX_SOURCES || counts.containsKey(source) ? source : "", 1L, Long::sum);
  }
}
