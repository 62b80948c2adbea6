package io.flotilla.simulation.world;

import io.flotilla.raft.actor.RaftClock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A node's own clock. It starts at a random time, and runs too fast or too slow by a constant factor. */
final class NodeClock implements RaftClock {
  /** The time of day at which every run begins. The value is arbitrary. */
  private static final long EPOCH_MILLIS = 1_767_225_600_000L;

  private final World world;
  private final long offsetNanos;
  private double rate = 1;
  private long rateSinceNanos;
  private long localAtThatTime;
  private long wallOffsetMillis;

  NodeClock(World world, long offsetNanos) {
    this.world = world;
    this.offsetNanos = offsetNanos;
  }

  /** Changes the speed of the clock. It continues from the time that it shows. */
  void runAt(double newRate) {
    localAtThatTime = localNanos();
    rateSinceNanos = world.nowNanos();
    rate = newRate;
  }

  void jumpWall(Duration by) {
    wallOffsetMillis += by.toMillis();
  }

  /** The true time in which this clock advances by {@code localNanos}. */
  long trueNanos(long localNanos) {
    return (long) Math.ceil(localNanos / rate);
  }

  private long localNanos() {
    return localAtThatTime + (long) ((world.nowNanos() - rateSinceNanos) * rate);
  }

  @Override
  public long nanos() {
    return offsetNanos + localNanos();
  }

  @Override
  public long millis() {
    return EPOCH_MILLIS + wallOffsetMillis + TimeUnit.NANOSECONDS.toMillis(localNanos());
  }
}
