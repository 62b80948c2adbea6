package io.flotilla.traffic;

import java.time.Duration;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The last 50 to 60 seconds, in slices of ten seconds. Not thread-safe. */
public final class LastMinute<S> {
  private static final long SLICE_NANOS = Duration.ofSeconds(10).toNanos();
  private static final int SLICES = 6;

  private final Supplier<S> empty;
  private final NavigableMap<Long, S> slices = new TreeMap<>();
  private long latestNumber = Long.MIN_VALUE;
  private S latest;

  public LastMinute(Supplier<S> empty) {
    this.empty = empty;
  }

  /** The time that the slices cover, if the clock began at 0. */
  static Duration window(long nowNanos) {
    return Duration.ofNanos(Math.min(nowNanos, (SLICES - 1) * SLICE_NANOS + nowNanos % SLICE_NANOS));
  }

  /** A time before the latest slice gets that slice. */
  public S sliceAt(long nowNanos) {
    long number = Math.floorDiv(nowNanos, SLICE_NANOS);
    if (number > latestNumber) {
      slices.headMap(number - SLICES, true).clear();
      latestNumber = number;
      latest = slices.computeIfAbsent(number, _ -> empty.get());
    }
    return latest;
  }

  public Stream<S> slices(long nowNanos) {
    return slices.tailMap(Math.floorDiv(nowNanos, SLICE_NANOS) - SLICES, false).values().stream();
  }
}
