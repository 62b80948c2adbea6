package io.flotilla.persistence.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.persistence.RecordDatabase;
import io.flotilla.persistence.RecordDatabase.Change;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Spills like those of etcd's keys: small rows of an index in any order, and large values in the order of their writes. */
@Tag("slow")
@Tag("store")
class SortedWriteTest {
  private static final int VALUE_BYTES = 100_000;
  private static final int WRITES_PER_SPILL = 100;
  private static final long SPILL_BYTES = (long) VALUE_BYTES * WRITES_PER_SPILL;

  @TempDir Path folder;
  private final Map<String, Long> tablesEver = new HashMap<>();
  private RocksRecords records;
  private RecordDatabase database;

  @BeforeEach
  void create() throws IOException {
    NativeLibrary.load(folder);
    records = new RocksRecords(folder, 8 << 20, new DiskReserve(folder.resolve("reserve"), 0, () -> Long.MAX_VALUE));
    database = records.create();
  }

  @AfterEach
  void close() {
    records.close();
  }

  @Test
  void compactionsDoNotRewriteTheValues() throws IOException {
    for (int spill = 0; spill < 30; spill++) {
      spill(spill, -1);
    }

    assertThat(tablesEver.values().stream().mapToLong(Long::longValue).sum()).isLessThan(40 * SPILL_BYTES);
    assertThat(database.get(row('v', 1234))).isEqualTo(Contents.random(VALUE_BYTES, 1234));
  }

  /** The deletions are small, and in other tables than the values. They must reach those all the same. */
  @Test
  void deletedValuesLeaveTheDisk() throws IOException {
    long largestBytes = 0;
    for (int spill = 0; spill < 150; spill++) {
      spill(spill, spill - 20);
      largestBytes = Math.max(largestBytes, database.sizeBytes());
    }

    assertThat(largestBytes).isLessThan(70 * SPILL_BYTES);
  }

  /** Also deletes the rows of an earlier spill, unless its number is negative. */
  private void spill(int number, int swept) throws IOException {
    List<Change> changes = new ArrayList<>();
    for (int i = 0; i < WRITES_PER_SPILL; i++) {
      int write = number * WRITES_PER_SPILL + i;
      rowsOf(write).forEach(row -> changes.add(new Change(row, Optional.of(Contents.random(row[0] == 'v' ? VALUE_BYTES : 20, write)))));
      if (swept >= 0) {
        rowsOf(swept * WRITES_PER_SPILL + i).forEach(row -> changes.add(new Change(row, Optional.empty())));
      }
    }
    changes.sort(Comparator.comparing(Change::key, Arrays::compareUnsigned));
    database.writeSorted(changes.iterator());
    SnapshotFolder files = (SnapshotFolder) database.checkpoint();
    tablesEver.putAll(files.sizes());
    RecordFolders.deleteTree(files.path());
  }

  private static List<byte[]> rowsOf(int write) {
    return List.of(row('i', Integer.reverse(write)), row('l', write), row('v', write));
  }

  private static byte[] row(char kind, int number) {
    return ByteBuffer.allocate(5).put((byte) kind).putInt(number).array();
  }
}
