package io.flotilla.cluster.throttle;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The waits at one port in the last 50 to 60 seconds. Thread-safe. */
final class RecentWaits {
  private static final long SLICE_NANOS = Duration.ofSeconds(10).toNanos();
  private static final int SLICES = 6;
  /** A slice leaves out any more. A flood is among the first, because it waits all the time. */
  private static final int MAX_NAMES = 200;

  private final NavigableMap<Long, Map<String, Waits>> slices = new TreeMap<>();

  synchronized void add(Waits waits, long nowNanos) {
    long number = Math.floorDiv(nowNanos, SLICE_NANOS);
    Map<String, Waits> slice = slices.computeIfAbsent(number, _ -> new LinkedHashMap<>());
    if (slice.size() < MAX_NAMES || slice.containsKey(waits.name())) {
      slice.merge(waits.name(), waits, Waits::plus);
    }
    if (slices.size() > SLICES) {
      slices.pollFirstEntry();
    }
  }

  /** A name has one row for each slice that has counted it. */
  synchronized List<Waits> rows(long nowNanos) {
    return slices.tailMap(Math.floorDiv(nowNanos, SLICE_NANOS) - SLICES, false).values().stream()
        .flatMap(slice -> slice.values().stream()).toList();
  }
}
