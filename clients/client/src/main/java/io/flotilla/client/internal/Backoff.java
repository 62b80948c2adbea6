package io.flotilla.client.internal;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/** Pauses that double up to a limit. They are random, so that clients that have failed together do not return together. */
public record Backoff(Duration first, Duration longest) {
  private static final int MAX_DOUBLINGS = 20;

  /** The pause after so many earlier ones. */
  public long nanosAfter(int pauses) {
    long limit = Math.min(longest.toNanos(), first.toNanos() << Math.min(pauses, MAX_DOUBLINGS));
    return ThreadLocalRandom.current().nextLong(limit / 2, limit);
  }
}
