package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.CompactionStep;
import io.flotilla.persistence.DiskSpace;
import io.flotilla.persistence.segment.SegmentLog.Aim;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Frees the space of deleted events in both tiers: in the background, and at once for a reclaim. */
final class JournalSpace implements DiskSpace {
  /** The background work on the segments pauses after this time. */
  private static final long TIDY_NANOS = Duration.ofMillis(50).toNanos();
  /** The pause is this many times as long as the work. Otherwise each write to a slow disk would wait for the work's syncs too. */
  private static final int TIDY_PAUSE_FACTOR = 4;
  private static final long MAX_TIDY_PAUSE_NANOS = Duration.ofSeconds(10).toNanos();
  /** A smaller database is not worth a compaction. */
  private static final long MIN_DRAINED_BYTES = 4 << 20;
  private static final long MIN_DRAIN_PAUSE_NANOS = Duration.ofSeconds(10).toNanos();
  /** The pause after a compaction is this many times as long as the compaction. */
  private static final int DRAIN_PAUSE_FACTOR = 100;

  private final RocksDatabase database;
  private final JournalStore store;
  private final TieredJournal events;
  private final DiskReserve reserve;
  private final FolderSpace ofDatabase;
  /** It has a pass of its own. A reclaim that continued a paused one would miss the keys that were deleted meanwhile. */
  private final FolderSpace ofDrain;
  private final Executor blocking;
  /** The store's count when the latest reclaim sealed the open segment. */
  private long sealedDeletions = -1;
  // Only tidy() and the work that it starts use these.
  private CompletableFuture<?> tidying = CompletableFuture.completedFuture(null);
  private CompletableFuture<?> draining = CompletableFuture.completedFuture(null);
  /** The count when the latest pass began. The first pass is for the deletions before the start. */
  private long drainedDeletions = -1;
  private boolean isPassFinished = true;
  private long nextTidyNanos = System.nanoTime();
  private long nextDrainNanos = System.nanoTime() + MIN_DRAIN_PAUSE_NANOS;

  JournalSpace(RocksDatabase database, JournalStore store, TieredJournal events, DiskReserve reserve, Executor blocking) {
    this.database = database;
    this.store = store;
    this.events = events;
    this.reserve = reserve;
    this.ofDatabase = new FolderSpace(database, store, reserve);
    this.ofDrain = new FolderSpace(database, store, reserve);
    this.blocking = blocking;
  }

  @Override
  public long spareBytes() {
    return ofDatabase.spareBytes();
  }

  @Override
  public void releaseReserve() {
    ofDatabase.releaseReserve();
  }

  /** Starts the background work that is due. Call this regularly, from one thread at a time. */
  void tidy() {
    long nowNanos = System.nanoTime();
    if (tidying.isDone() && nowNanos - nextTidyNanos >= 0) {
      tidying = tidySegments(nowNanos).thenRun(() -> nextTidyNanos = afterPause(nowNanos));
    }
    if (draining.isDone() && isDrainDue()) {
      draining = CompletableFuture.runAsync(this::drain, blocking);
    }
  }

  private CompletableFuture<CompactionStep> tidySegments(long beganNanos) {
    return events.tidy(reserve.hasRoom() ? Aim.SPEED : Aim.SPACE, this::roomForMoves).thenCompose(step ->
        step == CompactionStep.UNFINISHED && System.nanoTime() - beganNanos < TIDY_NANOS
            ? tidySegments(beganNanos) : CompletableFuture.completedFuture(step));
  }

  /** The limit is for a disk that has hung. */
  private static long afterPause(long beganNanos) {
    long nowNanos = System.nanoTime();
    return nowNanos + Math.min(TIDY_PAUSE_FACTOR * (nowNanos - beganNanos), MAX_TIDY_PAUSE_NANOS);
  }

  private long roomForMoves() {
    return reserve.spareBytes() - database.unflushedBytes();
  }

  private boolean isDrainDue() {
    boolean hasGarbage = !isPassFinished || store.deletionsInDatabase() != drainedDeletions;
    return events.usesSegments() && hasGarbage && System.nanoTime() - nextDrainNanos >= 0;
  }

  /** RocksDB compacts only as new data arrives. Once events bypass it, the deleted ones would keep their space for months. */
  private synchronized void drain() {
    long beganNanos = System.nanoTime();
    if (isPassFinished) {
      drainedDeletions = store.deletionsInDatabase();
    }
    try {
      isPassFinished = database.flushedBytes() < MIN_DRAINED_BYTES || ofDrain.compactJournal() == CompactionStep.FINISHED;
    } finally {
      nextDrainNanos = System.nanoTime() + Math.max(MIN_DRAIN_PAUSE_NANOS, DRAIN_PAUSE_FACTOR * (System.nanoTime() - beganNanos));
    }
  }

  @Override
  public synchronized CompactionStep compactJournal() {
    CompactionStep ofSegments = reclaimSegments();
    if (ofSegments == CompactionStep.UNFINISHED) {
      return ofSegments;
    }
    CompactionStep step = ofDatabase.compactJournal();
    return step == CompactionStep.FINISHED ? ofSegments : step;
  }

  private CompactionStep reclaimSegments() {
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
