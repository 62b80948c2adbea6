package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.CompactionStep;
import io.flotilla.persistence.DiskSpace;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Frees the space of deleted events in both tiers: in the background, and at once for a reclaim. */
final class JournalSpace implements DiskSpace {
  /** A smaller database is not worth a compaction. */
  private static final long MIN_DRAINED_BYTES = 4 << 20;
  private static final long MIN_DRAIN_PAUSE_NANOS = Duration.ofSeconds(10).toNanos();
  /** The pause after a compaction is this many times as long as the compaction. */
  private static final int DRAIN_PAUSE_FACTOR = 100;

  private final RocksDatabase database;
  private final JournalStore store;
  private final TieredJournal events;
  private final SegmentSpace ofSegments;
  private final FolderSpace ofDatabase;
  /** It has a pass of its own. A reclaim that continued a paused one would miss the keys that were deleted meanwhile. */
  private final FolderSpace ofDrain;
  private final Executor blocking;
  // Only tidy() and the work that it starts use these.
  private CompletableFuture<?> draining = CompletableFuture.completedFuture(null);
  /** The count when the latest pass began. The first pass is for the deletions before the start. */
  private long drainedDeletions = -1;
  private boolean isPassFinished = true;
  private long nextDrainNanos = System.nanoTime() + MIN_DRAIN_PAUSE_NANOS;

  JournalSpace(RocksDatabase database, JournalStore store, TieredJournal events, DiskReserves reserves, Executor blocking) {
    this.database = database;
    this.store = store;
    this.events = events;
    this.ofSegments = new SegmentSpace(database, store, events, reserves);
    this.ofDatabase = new FolderSpace(database, store, reserves);
    this.ofDrain = new FolderSpace(database, store, reserves);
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
    ofSegments.tidy();
    if (draining.isDone() && isDrainDue()) {
      draining = CompletableFuture.runAsync(this::drain, blocking);
    }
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
    CompactionStep inSegments = ofSegments.reclaim();
    if (inSegments == CompactionStep.UNFINISHED) {
      return inSegments;
    }
    CompactionStep inDatabase = ofDatabase.compactJournal();
    return inDatabase == CompactionStep.FINISHED ? inSegments : inDatabase;
  }
}
