package io.flotilla.node;

import io.flotilla.traffic.LogLimiter;
import java.time.Duration;
import java.util.Optional;

/** Decides which slow syncs are logged. */
final class SlowSyncs {
  private static final Duration SLOW = Duration.ofSeconds(1);

  private final LogLimiter limiter = new LogLimiter(1, Duration.ofSeconds(30));

  /** Returns the line for the log, if one is due. */
  Optional<String> onSynced(long takenNanos, long nowNanos) {
    if (takenNanos <= SLOW.toNanos()) {
      return Optional.empty();
    }
    String line = "the disk is slow: a sync took " + Duration.ofNanos(takenNanos).toMillis() + " ms";
    return limiter.maybeAdmit(nowNanos).stream()
        .mapToObj(unlogged -> unlogged == 0 ? line : line + "; slow syncs that were not logged: " + unlogged).findFirst();
  }
}
