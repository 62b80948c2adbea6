package io.flotilla.persistence.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.BlockBasedTableConfig;

/** Another version of RocksDB must not change what a node stores. Otherwise the node could not go back to the last release. */
class RocksFormatTest {
  private static final List<String> FORMAT = List.of("format_version=7", "checksum=kXXH3", "uniform_cv_threshold=-1.000000",
      "optimize_key_common_prefix=kDisabled", "separate_key_value_in_data_block=false", "data_block_index_type=kDataBlockBinarySearch",
      "index_block_restart_interval=1", "use_delta_encoding=true", "enable_index_compression=true", "block_align=false",
      "super_block_alignment_size=0", "whole_key_filtering=true", "blob_compression_type=kNoCompression",
      "bottommost_compression=kDisableCompressionOption", "wal_compression=kNoCompression", "write_dbid_to_manifest=true",
      "track_and_verify_wals_in_manifest=false", "track_and_verify_wals=false");

  @TempDir Path folder;

  @Test
  void eachDatabaseHasTheFormatOfTheReleases() throws IOException {
    try (RocksDatabase journal = RocksDatabase.open(new PersistenceSettings(folder, false, 1 << 20, 0));
        RocksRecords records = new RocksRecords(journal.directory(), 1 << 20, DiskReserve.none(folder)); var _ = records.create()) {
      List<Path> files = Folders.files(folder).stream().filter(file -> file.getFileName().toString().startsWith("OPTIONS-")).toList();

      assertThat(files.stream().map(Path::getParent).distinct()).hasSize(2);
      for (Path file : files) {
        List<String> lines = Files.readAllLines(file).stream().map(String::strip).toList();
        for (String option : FORMAT) {
          assertThat(lines).filteredOn(line -> line.startsWith(option.substring(0, option.indexOf('=') + 1))).containsOnly(option);
        }
      }
    }
  }

  /** Java's class has defaults of its own. If a new option can change a table's bytes, set it in {@link RocksFormat}. Then list it here. */
  @Test
  void eachOptionOfTablesHasBeenReviewed() {
    assertThat(Stream.of(BlockBasedTableConfig.class.getMethods()).map(Method::getName).filter(name -> name.startsWith("set")))
        .map(name -> name.substring("set".length())).containsOnly(
            // These choose the format.
            "FormatVersion", "ChecksumType", "UniformCvThreshold", "OptimizeKeyCommonPrefix", "SeparateKeyValueInDataBlock",
            "DataBlockIndexType", "IndexType", "IndexBlockRestartInterval", "UseDeltaEncoding", "EnableIndexCompression", "BlockAlign",
            "SuperBlockAlignmentSize", "WholeKeyFiltering", "PartitionFilters", "FilterPolicy", "Filter",
            // Each version reads any value of these.
            "BlockSize", "BlockSizeDeviation", "BlockRestartInterval", "MetadataBlockSize", "IndexShortening", "OptimizeFiltersForMemory",
            "DataBlockHashTableUtilRatio", "SuperBlockAlignmentSpaceOverheadRatio",
            // These do not change a table.
            "BlockCache", "BlockCacheSize", "NoBlockCache", "CacheNumShardBits", "PersistentCache", "CacheIndexAndFilterBlocks",
            "CacheIndexAndFilterBlocksWithHighPriority", "PinL0FilterAndIndexBlocksInCache", "PinTopLevelIndexAndFilter",
            "VerifyCompression", "ReadAmpBytesPerBit", "IndexSearchType", "HashIndexAllowCollision");
  }
}
