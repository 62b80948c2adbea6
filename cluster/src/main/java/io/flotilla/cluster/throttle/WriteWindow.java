package io.flotilla.cluster.throttle;

import io.flotilla.raft.actor.RaftClock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The cost of the writes that a port may have in flight. It grows until even the fastest write of a round takes the target time,
 * because a queue then stands somewhere behind the port. The target is a multiple of the latency without a queue, the base. A
 * fixed target would starve a cluster with slow disks or distant zones. Not thread-safe.
 *
 * <p>To measure the base, the window shrinks for a moment every ten seconds of the wall clock. So the nodes' clocks should agree.
 */
final class WriteWindow {
  static final long MIN_BYTES = 64 << 10;
  static final long MAX_BYTES = 16 << 20;
  private static final long FIRST_BYTES = 256 << 10;
  /** All nodes see the same latency. This addition makes their windows equal in the end. */
  private static final long STEP_BYTES = 16 << 10;
  /** A window with room to spare is ready for 100 MB/s. Otherwise a burst across zones would need a round trip for each doubling. */
  private static final long READY_NANOS_PER_BYTE = 10;
  private static final long ROUND_NANOS = Duration.ofMillis(50).toNanos();
  private static final long MIN_TARGET_NANOS = Duration.ofMillis(15).toNanos();
  private static final long PERIOD_MILLIS = 10_000;
  private static final long MIN_DRAIN_MILLIS = 200;
  private static final long MAX_DRAIN_MILLIS = 3_000;
  /** If all writes take so many times the target for so long, the disk or the network has become slower. */
  private static final int SLOWDOWN_FACTOR = 10;
  private static final long SLOWDOWN_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long UNKNOWN = Long.MAX_VALUE;

  private final RaftClock clock;
  private long bytes = FIRST_BYTES;
  private long roundBeganNanos;
  private long lowestOfRound = UNKNOWN;
  private boolean hasBeenFull;
  private long period;
  /** When a write last had a latency that fits the base. */
  private long usualNanos;
  private long lowestOfPeriod = UNKNOWN;
  /** The lowest latency of this period and the one before. */
  private long baseNanos = UNKNOWN;

  WriteWindow(RaftClock clock) {
    this.clock = clock;
    roundBeganNanos = clock.nanos();
  }

  long bytes() {
    return isDraining() ? MIN_BYTES : bytes;
  }

  /**
   * All nodes empty the queues at the same time of day. Otherwise the base would include a queue, and rise with each period. This
   * lasts longer than the base, so that a base that is too high falls.
   */
  private boolean isDraining() {
    long drainMillis = Math.clamp(TimeUnit.NANOSECONDS.toMillis(baseNanos) * 3 / 2, MIN_DRAIN_MILLIS, MAX_DRAIN_MILLIS);
    return baseNanos != UNKNOWN && Math.floorMod(clock.millis(), PERIOD_MILLIS) < drainMillis;
  }

  /** A write has had to wait. A window that is not used up must not keep growing, because it would let the next flood in at once. */
  void onFull() {
    hasBeenFull = true;
  }

  void onWritten(long sentNanos, long nowNanos) {
    long latencyNanos = Math.max(1, nowNanos - sentNanos);
    updateBase(latencyNanos, nowNanos);
    if (isDraining()) {
      beginRound(nowNanos);
    } else if (sentNanos - roundBeganNanos >= 0) { // An earlier write says nothing about the present window.
      lowestOfRound = Math.min(lowestOfRound, latencyNanos);
      if (nowNanos - roundBeganNanos >= ROUND_NANOS) {
        adjust();
        beginRound(nowNanos);
      }
    }
  }

  private void updateBase(long latencyNanos, long nowNanos) {
    if (baseNanos == UNKNOWN || latencyNanos < SLOWDOWN_FACTOR * targetNanos()) {
      usualNanos = nowNanos;
    } else if (nowNanos - usualNanos > SLOWDOWN_NANOS) {
      baseNanos = UNKNOWN;
      lowestOfPeriod = UNKNOWN;
    }
    long current = Math.floorDiv(clock.millis(), PERIOD_MILLIS);
    if (current != period) {
      period = current;
      baseNanos = lowestOfPeriod;
      lowestOfPeriod = UNKNOWN;
    }
    lowestOfPeriod = Math.min(lowestOfPeriod, latencyNanos);
    baseNanos = Math.min(baseNanos, latencyNanos);
  }

  private long targetNanos() {
    return Math.max(MIN_TARGET_NANOS, 2 * baseNanos);
  }

  private void adjust() {
    long targetNanos = targetNanos();
    if (hasBeenFull || lowestOfRound > targetNanos) {
      double factor = Math.clamp((double) targetNanos / lowestOfRound, 0.5, 2);
      bytes = Math.clamp((long) (bytes * factor) + STEP_BYTES, MIN_BYTES, MAX_BYTES);
    } else {
      bytes = Math.clamp(baseNanos / READY_NANOS_PER_BYTE, bytes, MAX_BYTES);
    }
  }

  private void beginRound(long nowNanos) {
    roundBeganNanos = nowNanos;
    lowestOfRound = UNKNOWN;
    hasBeenFull = false;
  }
}
