package io.flotilla.cluster.throttle;

import io.flotilla.traffic.LastMinute;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The waits at one port in the last 50 to 60 seconds. Thread-safe. */
final class RecentWaits {
  /** A slice leaves out any more. A flood is among the first, because it waits all the time. */
  private static final int MAX_NAMES = 200;

  private final LastMinute<Map<String, Waits>> minute = new LastMinute<>(LinkedHashMap::new);

  synchronized void add(Waits waits, long nowNanos) {
    Map<String, Waits> slice = minute.sliceAt(nowNanos);
    if (slice.size() < MAX_NAMES || slice.containsKey(waits.name())) {
      slice.merge(waits.name(), waits, Waits::plus);
    }
  }

  /** A name has one row for each slice that has counted it. */
  synchronized List<Waits> rows(long nowNanos) {
    return minute.slices(nowNanos).flatMap(slice -> slice.values().stream()).toList();
  }
}
