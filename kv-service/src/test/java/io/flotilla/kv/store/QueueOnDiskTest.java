package io.flotilla.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.persistence.RecordDatabase;
import io.flotilla.raft.machine.Spilling;
import io.flotilla.raft.machine.layers.BytesForm;
import io.flotilla.raft.machine.layers.LayeredRecords;
import io.flotilla.raft.machine.layers.MergedScan;
import io.flotilla.raft.machine.layers.MergedScan.Direction;
import io.flotilla.raft.machine.layers.RecordsView;
import io.flotilla.raft.machine.layers.Span;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scans over long runs of deleted keys, above a real RocksDB. */
@Tag("slow")
@Tag("store")
class QueueOnDiskTest {
  private static final int KEYS = 5_000;
  private static final Span ALL = new Span(key(0), key(KEYS));
  private static final Set<String> MOVES = Set.of("seek", "seekBefore", "next", "previous");
  private static RealDisk disk;

  private final LayeredRecords<byte[]> records = new LayeredRecords<>(new BytesForm());
  private final NavigableSet<Integer> model = new TreeSet<>();
  /** The rows of the database that scans have visited, including the deleted ones. */
  private long visitedRows;

  @BeforeAll
  static void openDisk(@TempDir Path folder) {
    disk = new RealDisk(folder);
  }

  @AfterAll
  static void closeDisk() {
    disk.close();
  }

  @BeforeEach
  void open() throws IOException {
    records.open(counting(RecordDatabase.class, disk.databases.create()));
  }

  @AfterEach
  void close() {
    records.close();
  }

  /** One item in the middle is stuck, and one at each end exists only in memory. */
  @ParameterizedTest
  @EnumSource
  void onlyTheFirstScanPassesTheDeletedItems(Direction direction) throws IOException {
    put(0, KEYS);
    records.freeze(disk.databases).write();
    remove(0, 2000);
    remove(2001, KEYS);
    assertOnlyTheFirstScanIsLong(direction);

    records.freeze(disk.databases).write();
    put(0, 1);
    put(KEYS - 1, KEYS);
    assertOnlyTheFirstScanIsLong(direction);
  }

  private void assertOnlyTheFirstScanIsLong(Direction direction) {
    visitedRows = 0;
    compare(0, KEYS, direction, KEYS);
    assertThat(visitedRows).isGreaterThan(KEYS / 3);
    visitedRows = 0;
    compare(0, KEYS, direction, KEYS);
    assertThat(visitedRows).isLessThan(10);
  }

  @ParameterizedTest
  @EnumSource
  void manyNewItemsDoNotDisplaceTheGapBeforeThem(Direction direction) throws IOException {
    put(0, KEYS);
    records.freeze(disk.databases).write();
    remove(0, KEYS);
    compare(0, KEYS, direction, 1);
    for (int item = 2000; item < 2400; item += 2) {
      put(item, item + 1);
    }

    visitedRows = 0;
    compare(0, KEYS, direction, 1);

    assertThat(visitedRows).isLessThan(10);
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void noGapHidesARecord(long seed) throws IOException {
    Random random = new Random(seed);
    Optional<Spilling.Spill> spill = Optional.empty();
    for (int step = 0; step < 1500; step++) {
      int from = random.nextInt(KEYS);
      int to = Math.min(KEYS, from + 1 + (random.nextBoolean() ? 0 : random.nextInt(600)));
      switch (random.nextInt(30)) {
        case 0 -> spill = Optional.of(records.freeze(disk.databases));
        case 1 -> {
          if (spill.isPresent()) {
            spill.get().write();
          }
          spill = Optional.empty();
        }
        case 2 -> removeScanAndUndo(from, to);
        case 3, 4, 5, 6 -> put(from, to);
        case 7, 8, 9, 10, 11, 12, 13, 14 -> remove(from, Math.min(KEYS, to + 300));
        case 15 -> compareWhileWriting(from);
        default -> compare(random.nextBoolean() ? 0 : from, KEYS, random.nextBoolean() ? Direction.UP : Direction.DOWN,
            random.nextBoolean() ? 1 : KEYS);
      }
    }
  }

  private void removeScanAndUndo(int from, int to) {
    List<Integer> removed = List.copyOf(model.subSet(from, to));
    List<byte[]> entries = removed.stream().map(item -> records.entryOf(key(item))).toList();
    remove(from, to);
    compare(0, KEYS, Direction.UP, KEYS);
    for (int i = 0; i < removed.size(); i++) {
      records.setEntry(key(removed.get(i)), entries.get(i));
    }
    model.addAll(removed);
  }

  /** A scan need not see a key that is added meanwhile, but later scans must. */
  private void compareWhileWriting(int item) {
    try (RecordsView<byte[]> view = records.read(ALL)) {
      MergedScan<byte[]> scan = view.open(ALL, Direction.UP);
      put(item, item + 1);
      while (scan.key() != null) {
        scan.next();
      }
    }
    compare(0, KEYS, Direction.UP, KEYS);
  }

  private void compare(int from, int to, Direction direction, int limit) {
    Span span = new Span(key(from), key(to));
    List<Integer> found = new ArrayList<>();
    try (RecordsView<byte[]> view = records.read(span)) {
      view.scan(span, direction, (key, _) -> found.add(ByteBuffer.wrap(key).getInt()) && found.size() < limit);
    }
    NavigableSet<Integer> expected = model.subSet(from, true, to, false);
    assertThat(found).isEqualTo((direction == Direction.UP ? expected : expected.descendingSet()).stream().limit(limit).toList());
  }

  private void put(int from, int to) {
    for (int item = from; item < to; item++) {
      records.put(key(item), new byte[1]);
      model.add(item);
    }
  }

  private void remove(int from, int to) {
    model.subSet(from, to).forEach(item -> records.remove(key(item)));
    model.subSet(from, to).clear();
  }

  private static byte[] key(int item) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(item).array();
  }

  private <T> T counting(Class<T> type, T real) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
      Object result = method.invoke(real, arguments);
      if (real instanceof RecordDatabase.Reader reader && MOVES.contains(method.getName())) {
        visitedRows += 1 + reader.passedDeletions();
      }
      return result instanceof RecordDatabase.Reader reader ? counting(RecordDatabase.Reader.class, reader) : result;
    }));
  }
}
