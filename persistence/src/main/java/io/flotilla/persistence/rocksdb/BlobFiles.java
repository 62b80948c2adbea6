package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.CompactionStep;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Keeps the journal's large events in RocksDB's blob files, which compactions do not rewrite (decision 0129). A file is deleted
 * with its last event. But one event of a quiet group can pin a whole file, so the events in old files are moved while most of
 * the bytes are garbage. Thread-safe.
 */
final class BlobFiles {
  private static final long MIN_EVENT_BYTES = 2 << 10;
  /** Less garbage is not worth a compaction, unless the disk is full. */
  private static final long MIN_GARBAGE_BYTES = 64 << 20;
  /** The newer half has the events that a busy group will soon delete anyway. */
  private static final double OLD_SHARE = 0.5;
  private static final double MAX_GARBAGE_SHARE = 0.5;
  private static final double MIN_RECLAIMED_SHARE = 1.0 / 64;
  /** As a threshold of RocksDB: it starts no compaction for the garbage. */
  private static final double NEVER = 1;

  private enum Collection { OFF, IN_BACKGROUND, BY_RECLAIM }

  private final RocksDB rocks;
  private boolean isOn;
  private Collection collection = Collection.OFF;

  BlobFiles(RocksDB rocks) {
    this.rocks = rocks;
  }

  static void configure(ColumnFamilyOptions options, long fileBytes) {
    options.setMinBlobSize(MIN_EVENT_BYTES).setBlobFileSize(fileBytes);
  }

  /** Call this regularly. Existing files are collected even if no new ones are wanted. */
  synchronized void follow(boolean isWanted, boolean hasRoom) throws RocksDBException {
    if (isWanted != isOn) {
      isOn = isWanted; // RocksDB uses an option even if a full disk keeps it from saving that option.
      rocks.setOptions(MutableColumnFamilyOptions.builder().setEnableBlobFiles(isOn).build());
    }
    Collection due = hasRoom && isMostlyGarbage(MIN_GARBAGE_BYTES) ? Collection.IN_BACKGROUND : Collection.OFF;
    if (collection != due && collection != Collection.BY_RECLAIM) {
      collect(due, OLD_SHARE);
    }
  }

  /**
   * Frees pinned files at once. The deleted events must have been compacted before, so that RocksDB knows the garbage. The slices
   * of a pass do not bound the moved bytes. So if these do not fit, a smaller share of the files is tried.
   */
  CompactionStep reclaim(DiskReserve reserve) throws RocksDBException {
    double share = 1;
    try {
      while (isMostlyGarbage(0)) {
        long garbageBytes = garbageBytes();
        collect(Collection.BY_RECLAIM, share);
        CompactionPass.rewriting(reserve).finish(rocks);
        share = garbageBytes() < garbageBytes ? share : share / 2;
        if (share < MIN_RECLAIMED_SHARE) {
          return CompactionStep.LACKED_ROOM;
        }
      }
      return CompactionStep.FINISHED;
    } finally {
      endReclaim();
    }
  }

  private synchronized void endReclaim() throws RocksDBException {
    if (collection == Collection.BY_RECLAIM) {
      collect(Collection.OFF, OLD_SHARE);
    }
  }

  /** While the collection is on, each compaction moves the events that it finds in this share of the files, the oldest. */
  private synchronized void collect(Collection next, double share) throws RocksDBException {
    collection = next;
    rocks.setOptions(MutableColumnFamilyOptions.builder()
        .setEnableBlobGarbageCollection(next != Collection.OFF)
        .setBlobGarbageCollectionAgeCutoff(share)
        .setBlobGarbageCollectionForceThreshold(next == Collection.IN_BACKGROUND ? MAX_GARBAGE_SHARE : NEVER)
        .build());
  }

  private boolean isMostlyGarbage(long minBytes) throws RocksDBException {
    long garbageBytes = garbageBytes();
    return garbageBytes > minBytes && garbageBytes > MAX_GARBAGE_SHARE * rocks.getLongProperty("rocksdb.live-blob-file-size");
  }

  private long garbageBytes() throws RocksDBException {
    return rocks.getLongProperty("rocksdb.live-blob-file-garbage-size");
  }
}
