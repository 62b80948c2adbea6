package io.flotilla.etcd.socket;

import io.flotilla.port.budget.FairBudget;
import java.util.function.LongConsumer;

/**
 * Reports the data that a connection of HTTP/2 moves in one direction. Otherwise each of many streams on a slow
 * connection would count as stalled, although its client is busy all the time.
 */
final class ConnectionProgress {
  /** Each report visits all streams, so a fast connection makes only a few within the time of a stall. */
  private static final long INTERVAL_NANOS = FairBudget.STALL.toNanos() / 10;

  private final LongConsumer report;
  private long reportedBytes;
  private long reportedNanos = System.nanoTime();

  /** {@code report} gets the bytes since the previous report. */
  ConnectionProgress(LongConsumer report) {
    this.report = report;
  }

  void advanceTo(long totalBytes) {
    long movedBytes = totalBytes - reportedBytes;
    if (movedBytes >= FairBudget.PROGRESS_BYTES && System.nanoTime() - reportedNanos >= INTERVAL_NANOS) {
      reportedBytes = totalBytes;
      reportedNanos = System.nanoTime();
      report.accept(movedBytes);
    }
  }
}
