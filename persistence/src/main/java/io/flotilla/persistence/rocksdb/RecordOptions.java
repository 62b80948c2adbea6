package io.flotilla.persistence.rocksdb;

import java.util.ArrayList;
import java.util.List;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompressionType;
import org.rocksdb.ConcurrentTaskLimiterImpl;
import org.rocksdb.Env;
import org.rocksdb.IndexType;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.Priority;
import org.rocksdb.WriteOptions;

/**
 * RocksDB's options for the records of all replicas of a node. The native memory does not grow with the data, because
 * indexes and filters are in the one cache too. This class owns that memory.
 */
final class RecordOptions implements AutoCloseable {
  /** RocksDB's own minimum. */
  static final int MIN_OPEN_FILES = 20;

  /** Small files give the sizes of shards, and a range deletion can drop most of them whole. */
  private static final long TABLE_FILE_BYTES = 16 << 20;
  /** Filled only during a spill, and larger than most of them. */
  private static final long MEMTABLE_BYTES = 32 << 20;
  private static final long LEVEL_1_BYTES = 128 << 20;
  /** A compaction must fit into the space that a node keeps free. RocksDB would allow 25 files. */
  private static final long COMPACTION_BYTES = 128 << 20;
  private static final long BLOCK_BYTES = 4 << 10;
  /** Records cannot displace indexes and filters from this share of the cache. Without a share, their priority has no effect. */
  private static final double INDEX_SHARE = 0.5;
  private static final int AUTOMATIC_SHARDS = -1;
  private static final int FILTER_BITS_PER_KEY = 10;
  /** Otherwise a sync of the journal could wait for a whole file of a compaction. */
  private static final long SYNC_EVERY_BYTES = 1 << 20;
  /** Each checkpoint copies the list of files. */
  private static final long FILE_LIST_BYTES = 1 << 20;
  /** One for each thread of the snapshot store. */
  private static final int FLUSHES = 2;
  private static final int MAX_COMPACTIONS = 4;

  private final List<AbstractNativeReference> owned = new ArrayList<>();
  private final Options database;
  private final WriteOptions writes;

  RecordOptions(long cacheBytes) {
    int compactions = Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, MAX_COMPACTIONS);
    // All databases of a process share these threads. One more of each kind is for the journal, whose writes would stall.
    Env.getDefault().incBackgroundThreadsIfNeeded(compactions + 1, Priority.LOW)
        .incBackgroundThreadsIfNeeded(FLUSHES + 1, Priority.HIGH);
    Options options = RocksFormat.newOptions(CompressionType.LZ4_COMPRESSION, tables(cacheBytes));
    database = options
        .setParanoidChecks(true)
        .setMaxOpenFiles(MIN_OPEN_FILES)
        .setMaxFileOpeningThreads(1)
        .setSkipStatsUpdateOnDbOpen(true)
        .setAvoidFlushDuringShutdown(true)
        .setAllowFAllocate(false)
        .setStatsDumpPeriodSec(0)
        .setMaxManifestFileSize(FILE_LIST_BYTES)
        .setBytesPerSync(SYNC_EVERY_BYTES)
        .setMaxBackgroundJobs(compactions + 1)
        .setCompactionThreadLimiter(own(new ConcurrentTaskLimiterImpl("records", compactions)))
        .setLogger(own(new RocksOptions.Slf4jLogger()))
        .setWriteBufferSize(MEMTABLE_BYTES)
        .setTargetFileSizeBase(TABLE_FILE_BYTES)
        .setMaxBytesForLevelBase(LEVEL_1_BYTES)
        .setMaxCompactionBytes(COMPACTION_BYTES);
    owned.add(options);
    writes = own(new WriteOptions()).setDisableWAL(true); // The Raft log is the only log.
  }

  private BlockBasedTableConfig tables(long cacheBytes) {
    return RocksFormat.newTables()
        .setBlockCache(own(new LRUCache(cacheBytes, AUTOMATIC_SHARDS, false, INDEX_SHARE)))
        .setBlockSize(BLOCK_BYTES)
        .setFilterPolicy(own(new BloomFilter(FILTER_BITS_PER_KEY)))
        .setIndexType(IndexType.kTwoLevelIndexSearch)
        .setPartitionFilters(true)
        .setCacheIndexAndFilterBlocks(true)
        .setCacheIndexAndFilterBlocksWithHighPriority(true)
        .setPinTopLevelIndexAndFilter(true);
  }

  /** For a database that exists. */
  Options database() {
    return database;
  }

  WriteOptions writes() {
    return writes;
  }

  @Override
  public void close() {
    owned.reversed().forEach(AbstractNativeReference::close);
    owned.clear();
  }

  private <T extends AbstractNativeReference> T own(T reference) {
    owned.add(reference);
    return reference;
  }
}
