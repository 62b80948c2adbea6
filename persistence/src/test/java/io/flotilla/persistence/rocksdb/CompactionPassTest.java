package io.flotilla.persistence.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class CompactionPassTest {
  private static final long USUAL_BYTES = 500 << 20;

  /** Without its folder, RocksDB cannot save its options, as on a full disk. */
  @Test
  void theLimitIsRestoredIfTheOptionsCannotBeSaved(@TempDir Path folder) throws Exception {
    RocksDB.loadLibrary();
    try (Options options = new Options(); RocksDB rocks = open(options, folder.resolve("db"))) {
      Files.move(folder.resolve("db"), folder.resolve("moved"));

      assertThatThrownBy(() -> new CompactionPass(DiskReserve.none(folder)).step(rocks)).isInstanceOf(RocksDBException.class);

      assertThat(rocks.getOptions().maxCompactionBytes()).isEqualTo(USUAL_BYTES);
    }
  }

  private static RocksDB open(Options options, Path folder) throws RocksDBException {
    return RocksDB.open(options.setCreateIfMissing(true).setMaxCompactionBytes(USUAL_BYTES), folder.toString());
  }
}
