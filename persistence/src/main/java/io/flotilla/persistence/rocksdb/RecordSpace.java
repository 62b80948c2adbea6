package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.DiskSpace;
import io.flotilla.persistence.RecordDatabases;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/** What the wiring of a node needs for records on disk. Thread-safe. */
public final class RecordSpace {
  private final RocksRecords records;
  private final DiskSpace disk;
  private final DiskReserves reserves;

  private RecordSpace(RocksRecords records, DiskSpace disk, DiskReserves reserves) {
    this.records = records;
    this.disk = disk;
    this.reserves = reserves;
  }

  /**
   * The space in the data folder of this database.
   *
   * @param spillBytes how much the node's replicas write at once, at most
   */
  public static RecordSpace of(RocksPersistence persistence, long spillBytes) {
    RocksRecords records = persistence.records();
    records.reserve().alsoKeepFree(() -> workingBytes(records.sizeBytes(), spillBytes));
    return new RecordSpace(records, persistence.space(), persistence.reserves());
  }

  /** A folder on each disk that has the database or the log. */
  public static Set<Path> disks(RocksPersistence persistence) {
    return neededBytes(persistence).keySet();
  }

  /** For each of the {@link #disks}, the free space below which the node accepts no more data. Does not access them. */
  public static Map<Path, Long> neededBytes(RocksPersistence persistence) {
    return persistence.reserves().neededBytes();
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
    return reserves.roomBytes();
  }
}
