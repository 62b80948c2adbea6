package io.flotilla.raft.actor;

import java.time.Duration;

/** Growing pauses between attempts to free a disk that stays full. Not thread-safe. */
public final class ReclaimBackoff {
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  /** The space of a deletion may wait for two pauses: the replica's and the journal's. */
  private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

  private final RaftClock clock;
  private long beganNanos;
  private long pauseNanos;

  public ReclaimBackoff(RaftClock clock) {
    this.clock = clock;
  }

  public boolean isPaused() {
    return pauseNanos > 0 && clock.nanos() - beganNanos < pauseNanos;
  }

  public void pause() {
    beganNanos = clock.nanos();
    pauseNanos = Math.clamp(2 * pauseNanos, FIRST_PAUSE.toNanos(), MAX_PAUSE.toNanos());
  }

  public void reset() {
    pauseNanos = 0;
  }
}
