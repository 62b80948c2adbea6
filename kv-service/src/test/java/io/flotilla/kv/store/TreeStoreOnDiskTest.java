package io.flotilla.kv.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.Key;
import io.flotilla.kv.LeaseId;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.raft.machine.Spilling;
import io.flotilla.raft.machine.layers.MergedScan.Direction;
import io.flotilla.raft.machine.layers.RecordsView;
import io.flotilla.raft.machine.layers.Span;
import java.io.IOError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store above a real RocksDB, compared with a sorted map. */
@Tag("slow")
@Tag("store")
class TreeStoreOnDiskTest {
  private static final int KEYS = 6_000;
  private static final Span EVERYTHING = Spans.covering(KeyRange.ALL);
  private static final LeaseId LEASE = new LeaseId(Key.of("lease"), 1, "");

  private static RealDisk disk;

  private final TreeStore store = new TreeStore();
  private final NavigableMap<byte[], Versioned> model = new TreeMap<>(Arrays::compareUnsigned);
  private Random random = new Random(1);
  private long revision;

  @BeforeAll
  static void openDisk(@TempDir Path folder) {
    disk = new RealDisk(folder);
  }

  @AfterAll
  static void closeDisk() {
    disk.close();
  }

  @AfterEach
  void closeStore() {
    store.close();
  }

  /** Some spills are left out, as after a failure. The others run only after further writes. */
  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3})
  void allLayersTogetherEqualOneMap(long seed) throws IOException {
    random = new Random(seed);
    for (int round = 0; round < 12; round++) {
      change();
      RecordsView<Versioned> view = store.view();
      List<String> atFreeze = textOf(model);
      Spilling.Spill spill = store.freeze(disk.databases);
      change();
      if (round % 5 == 0) {
        store.spillNow(disk.databases);
        assertThat(store.usage(true).treeBytes() + store.usage(true).frozenBytes()).isZero();
        assertThatThrownBy(spill::write).as("the database is ahead of this snapshot").isInstanceOf(IOException.class);
      } else if (random.nextInt(3) > 0) {
        assertThat(recordsIn(spill.write())).isEqualTo(atFreeze);
        assertThat(store.usage(true).frozenBytes()).isZero();
      }
      compare();
      assertThat(visited(visitor -> view.scan(EVERYTHING, Direction.UP, visitor))).isEqualTo(atFreeze);
      view.close();
    }
  }

  private void change() {
    for (int i = 0; i < 3_000; i++) {
      byte[] key = randomKey();
      switch (random.nextInt(10)) {
        case 0 -> remove(key);
        case 1 -> changeAndUndo(key);
        default -> put(key, random.nextInt(20));
      }
      if (random.nextInt(1_500) == 0) {
        removeFirst(new Span(key, EVERYTHING.end()), random.nextBoolean() ? 1_000 : 5);
      }
    }
    compare();
  }

  private void put(byte[] key, int valueBytes) {
    Versioned record = record(valueBytes);
    store.put(key, record);
    model.put(key, record);
  }

  private Versioned record(int valueBytes) {
    byte[] value = new byte[valueBytes];
    random.nextBytes(value);
    return new Versioned(value, 1, ++revision, 1, Optional.of(LEASE).filter(_ -> random.nextInt(10) == 0));
  }

  private void remove(byte[] key) {
    store.remove(key);
    model.remove(key);
  }

  private void changeAndUndo(byte[] key) {
    TreeStore.Former former = store.formerOf(key, model.getOrDefault(key, Versioned.ABSENT));
    store.put(key, record(1));
    if (random.nextBoolean()) {
      store.remove(key);
    }
    store.undo(key, former);
  }

  private void removeFirst(Span span, int count) {
    int[] seen = {0};
    store.removeFirst(span, (_, _) -> seen[0]++ < count);
    model.tailMap(span.start()).keySet().stream().limit(count).toList().forEach(model::remove);
  }

  private void compare() {
    assertThat(store.count()).isEqualTo(model.size());
    assertThat(List.copyOf(store.keysOf(LEASE))).isEqualTo(
        model.keySet().stream().filter(key -> model.get(key).lease().isPresent()).map(Key::new).toList());
    assertThat(visited(visitor -> store.scan(EVERYTHING, visitor))).isEqualTo(textOf(model));
    for (int i = 0; i < 5; i++) {
      Span span = new Span(randomKey(), randomKey());
      NavigableMap<byte[], Versioned> within = span.isEmpty() ? Collections.emptyNavigableMap()
          : model.subMap(span.start(), true, span.end(), false);
      assertThat(visited(visitor -> store.scan(span, visitor))).isEqualTo(textOf(within));
      assertThat(visited(visitor -> store.scan(span, Direction.DOWN, visitor))).isEqualTo(textOf(within.descendingMap()));
    }
    for (int i = 0; i < 200; i++) {
      byte[] key = randomKey();
      assertThat(textOf(key, store.get(key))).isEqualTo(textOf(key, model.get(key)));
    }
  }

  /** Some keys are prefixes of others, and some are not UTF-8. */
  private byte[] randomKey() {
    int number = random.nextInt(KEYS);
    byte[] key = {(byte) (number * 256 / KEYS), (byte) (number % 24 / 2), 0};
    return Arrays.copyOf(key, 2 + number % 2);
  }

  private static List<String> recordsIn(SnapshotFiles files) throws IOException {
    TreeStore opened = new TreeStore();
    opened.open(files.open(), 0);
    List<String> records = visited(visitor -> opened.scan(EVERYTHING, visitor));
    opened.close();
    return records;
  }

  private static List<String> visited(Consumer<BiPredicate<byte[], Versioned>> scan) {
    List<String> records = new ArrayList<>();
    scan.accept((key, record) -> records.add(textOf(key, record)));
    return records;
  }

  private static List<String> textOf(Map<byte[], Versioned> records) {
    return records.entrySet().stream().map(entry -> textOf(entry.getKey(), entry.getValue())).toList();
  }

  private static String textOf(byte[] key, Versioned record) {
    return Arrays.toString(key) + (record == null ? "" : record.revision() + Arrays.toString(record.value()) + record.lease().isPresent());
  }

  @Test
  void aSpillFreesTheMemoryAndALargeDeletionTheDisk() throws IOException {
    for (int i = 0; i < 4_000; i++) {
      store.put(Machine.bytes("key%05d".formatted(i)), new Versioned(record(1_000).value(), 1, 1, 1, Optional.empty()));
    }
    SnapshotFiles _ = store.freeze(disk.databases).write();
    assertThat(store.sizeBytes()).isZero();
    assertThat(store.usage(true).diskBytes()).isBetween(4_000_000L, 4_400_000L);
    RangeSample half = RangeSample.of(store, new KeyRange("key02000", ""));
    assertThat(half.keys()).isBetween(1_800L, 2_200L);
    assertThat(half.splitPoint(0)).isPresent();

    store.removeFirst(EVERYTHING, (_, _) -> true);
    assertThat(store.sizeBytes()).as("no markers").isZero();
    assertThat(store.usage(true).needsSnapshot()).isTrue();
    assertThat(RangeSample.of(store, KeyRange.ALL).keys()).isZero();
  }

  @Test
  void aClosedStoreNeitherReadsNorSpills() throws IOException {
    put(randomKey(), 1);
    SnapshotFiles _ = store.freeze(disk.databases).write();
    RecordsView<Versioned> view = store.view();
    Spilling.Spill late = store.freeze(disk.databases);
    store.close();
    assertThatThrownBy(() -> store.get(randomKey())).isInstanceOf(IOError.class);
    assertThatThrownBy(() -> view.scan(EVERYTHING, Direction.UP, (_, _) -> true)).isInstanceOf(IOError.class);
    assertThatThrownBy(late::write).isInstanceOf(IOException.class);
    view.close();
  }
}
