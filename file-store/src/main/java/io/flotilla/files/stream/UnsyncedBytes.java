package io.flotilla.files.stream;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the bytes that a node's uploads have sent, and that are not synced yet. The journal's syncs wait behind them. They stop
 * counting without any step of their request, so a client that stalls holds none. Thread-safe.
 */
final class UnsyncedBytes {
  private final long limit;
  private final AtomicLong bytes = new AtomicLong();

  UnsyncedBytes(long limit) {
    this.limit = limit;
  }

  void countUntil(CompletionStage<?> syncedOrFailed, int sentBytes) {
    bytes.addAndGet(sentBytes);
    var _ = syncedOrFailed.thenRun(() -> bytes.addAndGet(-sentBytes));
  }

  boolean isAtLimit() {
    return bytes.get() >= limit;
  }
}
