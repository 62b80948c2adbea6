package io.flotilla.persistence;

import java.util.concurrent.TimeUnit;

/**
 * The pause between a slow sync of the log and the next one, like PostgreSQL's {@code commit_delay}.
 *
 * <p>A replica sends its next write only when the last one is durable. Without a pause, that write would just miss the sync
 * that begins at once for another replica. The two would then take turns, and each write would wait twice as long.
 */
public final class CommitDelay {
  private static final int SHARE_OF_SYNC = 16;
  /** A shorter pause would end before the writes have arrived. */
  private static final long MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
  private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private CommitDelay() {}

  /** 0 after a sync of less than 16 ms. */
  public static long nanosAfter(long syncNanos) {
    long nanos = syncNanos / SHARE_OF_SYNC;
    return nanos < MIN_NANOS ? 0 : Math.min(nanos, MAX_NANOS);
  }
}
