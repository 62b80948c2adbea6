package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.CompactionStep;
import io.flotilla.persistence.segment.SegmentLog.Aim;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Decides when, and for how long, the segments free the space of deleted events. */
final class SegmentSpace {
  /** The background work pauses after this time. */
  private static final long TIDY_NANOS = Duration.ofMillis(50).toNanos();
  /** The pause is this many times as long as the work. Otherwise each write to a slow disk would wait for the work's syncs too. */
  private static final int TIDY_PAUSE_FACTOR = 4;
  private static final long MAX_TIDY_PAUSE_NANOS = Duration.ofSeconds(10).toNanos();

  private final RocksDatabase database;
  private final JournalStore store;
  private final TieredJournal events;
  private final DiskReserves reserves;
  /** The store's count when the latest reclaim sealed the open segment. */
  private long sealedDeletions = -1;
  private CompletableFuture<?> tidying = CompletableFuture.completedFuture(null);
  private long nextTidyNanos = System.nanoTime();

  SegmentSpace(RocksDatabase database, JournalStore store, TieredJournal events, DiskReserves reserves) {
    this.database = database;
    this.store = store;
    this.events = events;
    this.reserves = reserves;
  }

  /** Starts the background work if it is due. Call this from one thread at a time. */
  void tidy() {
    long nowNanos = System.nanoTime();
    if (tidying.isDone() && nowNanos - nextTidyNanos >= 0) {
      tidying = tidySegments(nowNanos).thenRun(() -> nextTidyNanos = afterPause(nowNanos));
    }
  }

  private CompletableFuture<CompactionStep> tidySegments(long beganNanos) {
    return events.tidy(reserves.hasRoom() ? Aim.SPEED : Aim.SPACE, this::roomForMoves).thenCompose(step ->
        step == CompactionStep.UNFINISHED && System.nanoTime() - beganNanos < TIDY_NANOS
            ? tidySegments(beganNanos) : CompletableFuture.completedFuture(step));
  }

  /** The limit is for a disk that has hung. */
  private static long afterPause(long beganNanos) {
    long nowNanos = System.nanoTime();
    return nowNanos + Math.min(TIDY_PAUSE_FACTOR * (nowNanos - beganNanos), MAX_TIDY_PAUSE_NANOS);
  }

  private long roomForMoves() {
    return reserves.ofDatabase().spareBytes() - database.unflushedBytes();
  }

  /** One step of a reclaim. Blocks. Call this from one thread at a time. */
  CompactionStep reclaim() {
    store.flushed().join();
    if (store.deletions() != sealedDeletions) {
      sealedDeletions = store.deletions();
      events.seal().join();
    }
    long endNanos = System.nanoTime() + CompactionPass.STEP_TIME.toNanos();
    CompactionStep step;
    do {
      step = events.tidy(Aim.RECLAIM, this::roomForMoves).join();
    } while (step == CompactionStep.UNFINISHED && System.nanoTime() - endNanos < 0);
    return step;
  }
}
