package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.DiskSpace;
import io.flotilla.persistence.RecordDatabases;

/** What the wiring of a node needs for records on disk. Thread-safe. */
public final class RecordSpace {
  private final RocksRecords records;
  private final DiskSpace disk;

  private RecordSpace(RocksRecords records, DiskSpace disk) {
    this.records = records;
    this.disk = disk;
  }

  /**
   * The space in the data folder of this database.
   *
   * @param spillBytes how much the node's replicas write at once, at most
   */
  public static RecordSpace of(RocksPersistence persistence, long spillBytes) {
    RocksRecords records = persistence.records();
    records.reserve().alsoKeepFree(() -> workingBytes(records.sizeBytes(), spillBytes));
    return new RecordSpace(records, persistence.space());
  }

  /** The free space below which the node accepts no more data. Does not access the disk. */
  public static long neededBytes(RocksPersistence persistence) {
    return persistence.records().reserve().neededBytes();
  }

  /** A compaction writes files before it deletes others, and the latest snapshot keeps those until the next one. */
  private static long workingBytes(long databaseBytes, long spillBytes) {
    return databaseBytes == 0 ? 0 : databaseBytes / 10 + 2 * spillBytes;
  }

  public RecordDatabases databases() {
    return records;
  }

  public DiskSpace disk() {
    return disk;
  }

  /** How much more the disk can take. Does not access the disk. */
  public long roomBytes() {
    return records.reserve().roomBytes();
  }
}
