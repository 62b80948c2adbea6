package io.flotilla.persistence.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** The records are eight times as large as the cache, and each has a block of its own. */
class RecordCacheTest {
  private static final int CACHE_BYTES = 1 << 20;
  private static final int KEYS = 1_000;

  @TempDir Path folder;
  private RecordOptions options;
  private RocksDB rocks;
  private GuardedRocks guarded;

  @BeforeEach
  void fill() throws RocksDBException {
    NativeLibrary.load(folder);
    options = new RecordOptions(CACHE_BYTES);
    rocks = RocksDB.open(options.database().setCreateIfMissing(true), folder.toString());
    guarded = new GuardedRocks(rocks, folder);
    for (int i = 0; i < KEYS; i++) {
      rocks.put(options.writes(), key(i), Contents.random(8 << 10, i));
    }
    try (FlushOptions waiting = new FlushOptions().setWaitForFlush(true)) {
      rocks.flush(waiting);
    }
  }

  @AfterEach
  void close() {
    guarded.close();
    options.close();
  }

  private static byte[] key(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }

  @Test
  void aScanDoesNotFillTheCache() throws RocksDBException {
    try (RocksReader reader = new RocksReader(guarded, key(0), key(KEYS), false)) {
      for (reader.seek(key(0)); reader.key() != null; reader.next()) {
        assertThat(reader.value()).hasSize(8 << 10);
      }
    }
    assertThat(rocks.getLongProperty("rocksdb.block-cache-usage")).isLessThan(CACHE_BYTES / 4);
  }

  @Test
  void recordsDoNotDisplaceAnIndex() throws RocksDBException {
    assertThat(rocks.get(key(0))).isNotNull();
    for (int i = KEYS / 2; i < KEYS; i++) {
      assertThat(rocks.get(key(i))).isNotNull();
    }
    rocks.setPerfLevel(PerfLevel.ENABLE_COUNT);
    rocks.getPerfContext().reset();
    assertThat(rocks.get(key(0))).isNotNull();
    assertThat(rocks.getPerfContext().getBlockReadCount()).as("only the record's own block is read again").isOne();
  }
}
