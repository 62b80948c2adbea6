package io.flotilla.persistence.rocksdb;

import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BuiltinComparator;
import org.rocksdb.ChecksumType;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactionStyle;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.DataBlockIndexType;
import org.rocksdb.IndexType;
import org.rocksdb.OptimizeKeyCommonPrefix;
import org.rocksdb.Options;

/**
 * Sets each option of RocksDB that chooses a stored format. Its defaults change with its version, and those of its Java classes differ from
 * the native ones. But the last release must read all files until an upgrade is finished, so only a new level may change a value here.
 * RocksDB 10.10 reads these formats.
 */
final class RocksFormat {
  private static final int TABLE_VERSION = 7;
  /** Otherwise an index block with evenly spread keys gets a flag, which RocksDB 10 takes for damage. */
  private static final double NO_UNIFORM_BLOCKS = -1;

  private RocksFormat() {}

  static DBOptions newDatabase() {
    return new DBOptions().setWriteDbidToManifest(true).setTrackOptionsFileNumberInManifest(false).setPersistStatsToDisk(false);
  }

  /** {@code tables} comes from {@link #newTables}. */
  static ColumnFamilyOptions newFamily(CompressionType compression, BlockBasedTableConfig tables) {
    return new ColumnFamilyOptions()
        .setComparator(BuiltinComparator.BYTEWISE_COMPARATOR)
        .setCompactionStyle(CompactionStyle.LEVEL)
        .setNumLevels(7)
        .setCompressionType(compression)
        .setBottommostCompressionType(CompressionType.DISABLE_COMPRESSION_OPTION)
        .setEnableBlobFiles(false)
        .setBlobCompressionType(CompressionType.NO_COMPRESSION)
        .setTableFormatConfig(tables);
  }

  /** Both of the above, for a database with one column family, or for a single table. */
  static Options newOptions(CompressionType compression, BlockBasedTableConfig tables) {
    try (DBOptions database = newDatabase(); ColumnFamilyOptions family = newFamily(compression, tables)) {
      return new Options(database, family);
    }
  }

  static BlockBasedTableConfig newTables() {
    return new BlockBasedTableConfig()
        .setFormatVersion(TABLE_VERSION)
        .setChecksumType(ChecksumType.kXXH3)
        .setUniformCvThreshold(NO_UNIFORM_BLOCKS)
        .setOptimizeKeyCommonPrefix(OptimizeKeyCommonPrefix.kDisabled)
        .setSeparateKeyValueInDataBlock(false)
        .setUseDeltaEncoding(true)
        .setDataBlockIndexType(DataBlockIndexType.kDataBlockBinarySearch)
        .setIndexType(IndexType.kBinarySearch)
        .setIndexBlockRestartInterval(1)
        .setEnableIndexCompression(true)
        .setBlockAlign(false)
        .setSuperBlockAlignmentSize(0)
        .setFilterPolicy(null)
        .setPartitionFilters(false)
        .setWholeKeyFiltering(true);
  }
}
