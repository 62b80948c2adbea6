package io.flotilla.traffic;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** The recent long delays of a node's disks, or of its event loops. Thread-safe. */
final class Delays {
  private static final long LONG_NANOS = Duration.ofMillis(100).toNanos();
  private static final int MAX_KEPT = 64;

  private record Delay(long nanos, long seenNanos) {}

  /** Each is shorter than the one before, because an older and shorter delay is never the answer. */
  private final Deque<Delay> delays = new ArrayDeque<>();

  void onSample(long nanos, long nowNanos) {
    if (nanos >= LONG_NANOS) {
      add(new Delay(nanos, nowNanos));
    }
  }

  synchronized Optional<Duration> longestSince(long sinceNanos) {
    return delays.stream().filter(delay -> delay.seenNanos >= sinceNanos).findFirst()
        .map(delay -> Duration.ofNanos(delay.nanos));
  }

  private synchronized void add(Delay delay) {
    delays.removeIf(older -> older.nanos <= delay.nanos);
    if (delays.size() == MAX_KEPT) {
      delays.removeFirst();
    }
    delays.addLast(delay);
  }
}
