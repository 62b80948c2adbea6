package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.CompactionStep;
import io.flotilla.persistence.DiskSpace;

/** The space of a data folder's RocksDB. */
final class FolderSpace implements DiskSpace {
  private final RocksDatabase database;
  private final JournalStore journal;
  private final DiskReserves reserves;
  private final DiskReserve reserve;
  private final CompactionPass pass;
  private CompactionStep latestStep = CompactionStep.FINISHED;
  /** The journal's count when the latest pass began. The first pass is for the deletions before the node's start. */
  private long coveredDeletions = -1;

  FolderSpace(RocksDatabase database, JournalStore journal, DiskReserves reserves) {
    this.database = database;
    this.journal = journal;
    this.reserves = reserves;
    this.reserve = reserves.ofDatabase();
    this.pass = new CompactionPass(reserve);
  }

  @Override
  public long spareBytes() {
    return reserve.spareBytes();
  }

  @Override
  public void releaseReserve() {
    reserves.release();
  }

  @Override
  public synchronized CompactionStep compactJournal() {
    journal.flushed().join();
    long deletions = journal.deletions();
    if (latestStep != CompactionStep.FINISHED || deletions != coveredDeletions) {
      if (reserve.spareBytes() <= database.unflushedBytes()) {
        return CompactionStep.LACKED_ROOM;
      }
      if (latestStep != CompactionStep.UNFINISHED) {
        coveredDeletions = deletions;
        journal.flushed().join();
      }
      latestStep = database.compact(pass);
      if (latestStep == CompactionStep.FINISHED) {
        latestStep = database.reclaimBlobFiles(reserve);
      }
    }
    reserves.look(); // Otherwise the caller's next write could still be refused.
    return latestStep;
  }
}
