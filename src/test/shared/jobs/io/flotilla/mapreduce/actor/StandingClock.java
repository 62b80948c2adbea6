package io.flotilla.mapreduce.actor;

import io.flotilla.raft.actor.RaftClock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Stands still unless the test advances it. Otherwise a slow machine would make healthy actors look dead. */
public final class StandingClock implements RaftClock {
  private final AtomicLong nanos = new AtomicLong();

  void advance(Duration time) {
    nanos.addAndGet(time.toNanos());
  }

  @Override
  public long nanos() {
    return nanos.get();
  }

  @Override
  public long millis() {
    return TimeUnit.NANOSECONDS.toMillis(nanos());
  }
}
