package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.CompactionStep;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.FlushOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Compacts a database's default column family from its first key to its last, in steps. RocksDB itself compacts only
 * as new data arrives, and a full disk takes none. A compaction writes its files before it deletes others. So this one
 * takes small slices, and is cancelled before it fills the disk, which would fail the journal. Not thread-safe.
 */
final class CompactionPass {
  private static final long SLICE_BYTES = 32 << 20;
  /** A replica cannot spill during a step. */
  static final Duration STEP_TIME = Duration.ofSeconds(2);
  private static final Duration WATCH_EVERY = Duration.ofMillis(5);

  private final DiskReserve reserve;
  private final BottommostLevelCompaction lastLevel;
  /** Where the next slice begins. As for RocksDB, null is the end of all keys on that side. */
  private byte[] start;
  private boolean hasSkipped;

  CompactionPass(DiskReserve reserve) {
    this(reserve, BottommostLevelCompaction.kIfHaveCompactionFilter);
  }

  private CompactionPass(DiskReserve reserve, BottommostLevelCompaction lastLevel) {
    this.reserve = reserve;
    this.lastLevel = lastLevel;
  }

  /** A pass that also rewrites the tables that no newer one overlaps. */
  static CompactionPass rewriting(DiskReserve reserve) {
    return new CompactionPass(reserve, BottommostLevelCompaction.kForceOptimized);
  }

  /** Takes all steps that are left. */
  void finish(RocksDB rocks) throws RocksDBException {
    CompactionStep latest;
    do {
      latest = step(rocks);
    } while (latest == CompactionStep.UNFINISHED);
  }

  CompactionStep step(RocksDB rocks) throws RocksDBException {
    long usualBytes = rocks.getOptions().maxCompactionBytes();
    try (FlushOptions waiting = new FlushOptions().setWaitForFlush(true)) {
      limitCompactions(rocks, SLICE_BYTES); // RocksDB uses an option even if a full disk keeps it from saving that option.
      rocks.flush(waiting);
      return compactSlices(rocks);
    } finally {
      limitCompactions(rocks, usualBytes);
    }
  }

  /** Otherwise one small file of deletions could draw hundreds of MiB into a slice. */
  private static void limitCompactions(RocksDB rocks, long bytes) throws RocksDBException {
    rocks.setOptions(MutableColumnFamilyOptions.builder().setMaxCompactionBytes(bytes).build());
  }

  private CompactionStep compactSlices(RocksDB rocks) throws RocksDBException {
    long beganNanos = System.nanoTime();
    long keptBytes = reserve.spareBytes() / 2;
    for (boolean isFirst = true; ; isFirst = false) {
      byte[] end = endOfSlice(rocks);
      if (!maybeCompact(rocks, end)) {
        if (!isFirst) {
          return CompactionStep.UNFINISHED; // The slice may fit once the files of the earlier ones are gone.
        }
        hasSkipped = true;
      }
      start = end;
      if (end == null) {
        return endPass();
      }
      if (System.nanoTime() - beganNanos > STEP_TIME.toNanos() || reserve.spareBytes() < keptBytes) {
        return CompactionStep.UNFINISHED;
      }
    }
  }

  private CompactionStep endPass() {
    CompactionStep result = hasSkipped ? CompactionStep.LACKED_ROOM : CompactionStep.FINISHED;
    hasSkipped = false;
    return result;
  }

  private byte[] endOfSlice(RocksDB rocks) {
    List<LiveFileMetaData> later = rocks.getLiveFilesMetaData().stream()
        .filter(file -> Arrays.equals(file.columnFamilyName(), RocksDB.DEFAULT_COLUMN_FAMILY))
        .filter(file -> start == null || Arrays.compareUnsigned(file.largestKey(), start) > 0)
        .sorted(Comparator.comparing(LiveFileMetaData::largestKey, Arrays::compareUnsigned)).toList();
    long bytes = 0;
    for (LiveFileMetaData file : later) {
      bytes += file.size();
      if (bytes >= SLICE_BYTES) {
        return file.largestKey();
      }
    }
    return null;
  }

  /** Returns false if the slice does not fit. */
  private boolean maybeCompact(RocksDB rocks, byte[] end) throws RocksDBException {
    if (reserve.spareBytes() == 0) {
      return false;
    }
    try (CompactRangeOptions options = new CompactRangeOptions()) {
      options.setBottommostLevelCompaction(lastLevel).setExclusiveManualCompaction(false).setCanceled(false);
      CompletableFuture<Void> ended = new CompletableFuture<>();
      CompletableFuture<Void> watched =
          CompletableFuture.runAsync(() -> cancelWithoutRoom(options, ended), Thread::startVirtualThread);
      try {
        rocks.compactRange(rocks.getDefaultColumnFamily(), start, end, options);
        return true;
      } catch (RocksDBException e) {
        if (e.getStatus() != null && e.getStatus().getCode() == Status.Code.Incomplete) {
          return false;
        }
        throw e;
      } finally {
        ended.complete(null);
        watched.join(); // It uses the options' native memory.
      }
    }
  }

  private void cancelWithoutRoom(CompactRangeOptions options, CompletableFuture<Void> ended) {
    while (!ended.isDone()) {
      if (reserve.spareBytes() == 0) {
        options.setCanceled(true);
      }
      LockSupport.parkNanos(WATCH_EVERY.toNanos());
    }
  }
}
