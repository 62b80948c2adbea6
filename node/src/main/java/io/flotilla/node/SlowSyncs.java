package io.flotilla.node;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** Decides which slow syncs are logged. Not thread-safe: a node's syncs come one after the other. */
final class SlowSyncs {
  private static final Duration SLOW = Duration.ofSeconds(1);
  private static final Duration BETWEEN_LINES = Duration.ofSeconds(30);

  private OptionalLong loggedNanos = OptionalLong.empty();
  private long unlogged;

  /** Returns the line for the log, if one is due. */
  Optional<String> onSynced(long takenNanos, long nowNanos) {
    if (takenNanos <= SLOW.toNanos()) {
      return Optional.empty();
    }
    if (loggedNanos.isPresent() && nowNanos - loggedNanos.getAsLong() < BETWEEN_LINES.toNanos()) {
      unlogged++;
      return Optional.empty();
    }
    String others = unlogged == 0 ? "" : "; slow syncs that were not logged: " + unlogged;
    loggedNanos = OptionalLong.of(nowNanos);
    unlogged = 0;
    return Optional.of("the disk is slow: a sync took " + Duration.ofNanos(takenNanos).toMillis() + " ms" + others);
  }
}
