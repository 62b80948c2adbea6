package io.flotilla.persistence.rocksdb;

import io.flotilla.os.OpenFiles;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Logger;
import org.rocksdb.ReadOptions;
import org.rocksdb.WALRecoveryMode;
import org.slf4j.LoggerFactory;

/**
 * RocksDB's options, for a node with a small heap that writes events once, deletes the oldest, and reads them during recovery. This class
 * owns the options' native memory.
 */
final class RocksOptions implements AutoCloseable {
  static final org.slf4j.Logger LOG = LoggerFactory.getLogger(RocksDatabase.class);

  /** Small files, so that whole files can soon be dropped and the space of deleted events is free again. */
  private static final long TABLE_FILE_BYTES = 16 << 20;

  private static final long LEVEL_1_BYTES = 64 << 20;
  private static final int MEMTABLES = 2;

  /** Small, because events are read only once, during recovery. */
  private static final long BLOCK_CACHE_BYTES = 8 << 20;

  static final int MAX_OPEN_FILES = 256;

  /** The first read after a range deletion sorts all range tombstones of the memtable again. So the memtable is flushed at this many. */
  private static final int MAX_RANGE_DELETIONS = 256;

  private final List<AbstractNativeReference> owned = new ArrayList<>();
  private final DBOptions database;
  private final ColumnFamilyOptions records;
  private final ColumnFamilyOptions content;
  private final ReadOptions contentReads;

  RocksOptions(PersistenceSettings settings) {
    LRUCache cache = own(new LRUCache(BLOCK_CACHE_BYTES));
    Logger logger = own(new Slf4jLogger());
    database = own(RocksFormat.newDatabase())
        .setCreateIfMissing(true)
        .setCreateMissingColumnFamilies(true)
        .setParanoidChecks(true)
        // LogFileCheck has already distinguished a torn end from damage in the middle.
        .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
        // A sync is a third faster if the file already has its length, because no metadata is written.
        .setRecycleLogFileNum(MEMTABLES)
        .setMaxTotalWalSize((MEMTABLES + 1) * settings.memtableBytes())
        .setMaxBackgroundJobs(2)
        .setMaxOpenFiles(Math.min(MAX_OPEN_FILES, OpenFiles.ofProcess().forDatabase()))
        .setStatsDumpPeriodSec(0)
        .setMaxManifestFileSize(1 << 20)
        // There is only one writer at a time, so spinning for others would waste CPU time.
        .setEnableWriteThreadAdaptiveYield(false)
        .setLogger(logger);
    records = own(RocksFormat.newFamily(CompressionType.NO_COMPRESSION, RocksFormat.newTables().setBlockCache(cache)))
        .setWriteBufferSize(settings.memtableBytes())
        .setMaxWriteBufferNumber(MEMTABLES)
        .setMemtableMaxRangeDeletions(MAX_RANGE_DELETIONS)
        .setTargetFileSizeBase(TABLE_FILE_BYTES)
        .setMaxBytesForLevelBase(LEVEL_1_BYTES);
    BlobFiles.configure(records, settings.memtableBytes());
    content = own(RocksFormat.newFamily(CompressionType.NO_COMPRESSION, RocksFormat.newTables().setBlockCache(cache)))
        .setWriteBufferSize(1 << 20); // never used, because content is added as finished files
    contentReads = own(new ReadOptions()).setFillCache(false);
  }

  DBOptions database() {
    return database;
  }

  ColumnFamilyOptions records() {
    return records;
  }

  ColumnFamilyOptions content() {
    return content;
  }

  /** RocksDB reads ahead by itself once a scan is long. A fixed size would make each short scan read that much. Close the result. */
  static ReadOptions newScan() {
    return new ReadOptions().setFillCache(false);
  }

  ReadOptions contentReads() {
    return contentReads;
  }

  @Override
  public void close() {
    Collections.reverse(owned);
    owned.forEach(AbstractNativeReference::close);
    owned.clear();
  }

  private <T extends AbstractNativeReference> T own(T reference) {
    owned.add(reference);
    return reference;
  }

  /** Writes RocksDB's log messages to this program's log. So RocksDB creates no log file in a folder that is refused. */
  static final class Slf4jLogger extends Logger {
    /** RocksDB logs this for the content of each snapshot. */
    private static final String ROUTINE_WARNING = "Tail prefetch size";

    Slf4jLogger() {
      super(InfoLogLevel.WARN_LEVEL);
    }

    @Override
    protected void log(InfoLogLevel level, String message) {
      switch (message.contains(ROUTINE_WARNING) ? InfoLogLevel.DEBUG_LEVEL : level) {
        case WARN_LEVEL -> LOG.info(message); // mostly about reused log files, which is normal
        case ERROR_LEVEL, FATAL_LEVEL -> LOG.error(message);
        default -> LOG.debug(message);
      }
    }
  }
}
