package io.flotilla.simulation.world;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.persistence.RecordDatabase;
import io.flotilla.persistence.RecordDatabase.Change;
import io.flotilla.persistence.RecordDatabase.Part;
import io.flotilla.persistence.RecordDatabases;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.persistence.StreamedSnapshot;
import io.flotilla.raft.actor.SpilledContent;
import java.io.IOError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a replica expects of its records on disk. RocksDB and the simulated database must both give it. */
@Tag("slow")
@Tag("store")
class RecordsContractTest {
  private static final byte[] START = {};
  private static final byte[] END = {-1, -1, -1};

  private final Random random = new Random(1);
  @TempDir Path folder;

  @ParameterizedTest
  @EnumSource
  void aDatabaseIsASortedMapAndARestartFindsItsLatestSnapshot(Storage.Kind kind) throws Exception {
    kind.run(folder, storage -> {
      NavigableMap<byte[], byte[]> model = new TreeMap<>(Arrays::compareUnsigned);
      RecordDatabase database = storage.databases.create();
      for (int run = 1; run <= 2; run++) {
        for (int step = 0; step < 300; step++) {
          change(database, model);
          compare(database, model);
        }
        save(storage, run, database);
        change(database, new TreeMap<>(model));
        storage.reopen();
        database = filesOf(storage, run).open();
        assertThat(contentOf(database)).isEqualTo(contentOf(model));
      }
    });
  }

  private void change(RecordDatabase database, NavigableMap<byte[], byte[]> model) throws IOException {
    byte[] key = randomKey();
    byte[] other = randomKey();
    if (random.nextInt(20) == 0 && Arrays.compareUnsigned(key, other) < 0) {
      database.clear(key, other);
      model.subMap(key, other).clear();
    } else {
      byte[] value = randomBytes(random.nextInt(3));
      database.write(List.of(new Change(other, Optional.empty()), new Change(key, Optional.of(value))));
      model.remove(other);
      model.put(key, value);
    }
  }

  private void compare(RecordDatabase database, NavigableMap<byte[], byte[]> model) {
    byte[] key = randomKey();
    assertThat(database.get(key)).isEqualTo(model.get(key));
    List<byte[]> bounds = new ArrayList<>(List.of(randomKey(), END, randomKey()));
    bounds.sort(Arrays::compareUnsigned);
    NavigableMap<byte[], byte[]> range = new TreeMap<>(model.subMap(bounds.get(0), true, bounds.get(1), false));
    try (RecordDatabase.Reader reader = database.read(bounds.get(0), bounds.get(1))) {
      reader.seekBefore(key);
      assertThat(reader.key()).isEqualTo(range.lowerKey(key));
      reader.seek(key);
      assertThat(reader.key()).isEqualTo(range.ceilingKey(key));
      for (int move = 0; move < 5 && reader.key() != null; move++) {
        byte[] at = reader.key();
        assertThat(reader.value()).isEqualTo(range.get(at));
        boolean isUp = random.nextBoolean();
        Runnable step = isUp ? reader::next : reader::previous;
        step.run();
        assertThat(reader.key()).isEqualTo(isUp ? range.higherKey(at) : range.lowerKey(at));
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void manyKeysAreReadLikeSingleOnes(Storage.Kind kind) throws Exception {
    kind.run(folder, storage -> {
      RecordDatabase database = filled(storage, 1_000);
      List<byte[]> keys = random.ints(2_000, 0, 1_200).mapToObj(RecordsContractTest::key).toList();
      for (int count : List.of(0, 1, 63, 64, 2_000)) {
        assertThat(Arrays.asList(database.getAll(keys.subList(0, count))))
            .containsExactlyElementsOf(keys.stream().limit(count).map(database::get).toList());
      }
      database.close();
      assertThatThrownBy(() -> database.getAll(keys)).isInstanceOf(IOError.class);
    });
  }

  @ParameterizedTest
  @EnumSource
  void readersAndCheckpointsKeepTheirRecords(Storage.Kind kind) throws Exception {
    kind.run(folder, storage -> {
      RecordDatabase database = filled(storage, 50);
      List<String> before = contentOf(database);
      SnapshotFiles files = database.checkpoint();
      try (RecordDatabase.Reader reader = database.read(START, END)) {
        database.clear(START, END);
        SnapshotFiles _ = database.checkpoint();
        assertThat(contentOf(reader)).isEqualTo(before);
      }
      assertThat(contentOf(database)).isEmpty();
      database.close();
      files.open().clear(START, END);
      assertThat(contentOf(files.open())).isEqualTo(before);
    });
  }

  @ParameterizedTest
  @EnumSource
  void aClosedDatabaseFailsAndSoDoItsReaders(Storage.Kind kind) throws Exception {
    kind.run(folder, storage -> {
      RecordDatabase database = filled(storage, 5);
      try (RecordDatabase.Reader reader = database.read(START, END)) {
        reader.seek(START);
        database.close();
        database.close();
        assertThatThrownBy(reader::value).isInstanceOf(IOError.class);
        assertThatThrownBy(reader::next).isInstanceOf(IOError.class);
        assertThatThrownBy(reader::previous).isInstanceOf(IOError.class);
      }
      assertThatThrownBy(() -> database.get(key(1))).isInstanceOf(IOError.class);
      assertThatThrownBy(() -> database.write(List.of())).isInstanceOf(IOException.class);
      assertThatThrownBy(database::checkpoint).isInstanceOf(IOException.class);
    });
  }

  /** A single part may be far off, or missing. */
  @ParameterizedTest
  @EnumSource
  void theEstimateOfManyKeysIsRightWithinAFactorOfTwo(Storage.Kind kind) throws Exception {
    kind.run(folder, storage -> {
      RecordDatabase database = filled(storage, 4_000);
      save(storage, 1, database);
      checkEstimate(database);
      checkEstimate(send(storage, filesOf(storage, 1), bytes -> bytes).open());
      storage.reopen();
      checkEstimate(filesOf(storage, 1).open());
    });
  }

  private static void checkEstimate(RecordDatabase database) {
    List<Part> parts = database.parts(key(1_000), key(3_000));
    assertThat(parts.stream().map(part -> new String(part.first(), UTF_8)).toList()).isSorted().doesNotHaveDuplicates()
        .allSatisfy(first -> assertThat(first).isBetween("01000", "02999"));
    assertThat(parts.stream().mapToLong(Part::keys).sum()).isBetween(1_000L, 4_000L);
    assertThat(parts.stream().mapToLong(Part::sizeBytes).sum()).isBetween(100_000L, 400_000L);
    assertThat(database.sizeBytes()).isBetween(200_000L, 800_000L);
  }

  @ParameterizedTest
  @EnumSource
  void filesArriveUnchangedOrAreRefused(Storage.Kind kind) throws Exception {
    kind.run(folder, storage -> {
      RecordDatabase database = filled(storage, 400);
      SnapshotFiles files = database.checkpoint();
      SnapshotFiles received = send(storage, files, bytes -> bytes);
      assertThat(received.sizes()).isEqualTo(files.sizes());
      assertThat(contentOf(received.open())).isEqualTo(contentOf(database));
      assertThatThrownBy(() -> send(storage, files, bytes -> Arrays.copyOf(bytes, bytes.length / 2))).isInstanceOf(IOException.class);
      assertThatThrownBy(() -> storage.databases.receive().append("../CURRENT", new byte[1])).isInstanceOf(IOException.class);
      assertThatThrownBy(() -> files.read("CURRENT", 1, files.sizes().get("CURRENT").intValue())).isInstanceOf(IOException.class);
      assertThatThrownBy(() -> files.read("unknown", 0, 1)).isInstanceOf(IOException.class);
    });
  }

  private static SnapshotFiles send(Storage storage, SnapshotFiles files, UnaryOperator<byte[]> onTheWay) throws IOException {
    RecordDatabases.Incoming incoming = storage.databases.receive();
    for (Map.Entry<String, Long> file : files.sizes().entrySet()) {
      incoming.append(file.getKey(), onTheWay.apply(files.read(file.getKey(), 0, file.getValue().intValue())));
    }
    return incoming.finish();
  }

  private static void save(Storage storage, long sequenceNr, RecordDatabase database) throws InterruptedException {
    StreamedSnapshot snapshot = new StreamedSnapshot("header", new SpilledContent(out -> out.write(1), database::checkpoint));
    assertThat(JournalAndSnapshotsContractTest.save(storage, sequenceNr, snapshot)).isInstanceOf(SaveSnapshotSuccess.class);
  }

  private static SnapshotFiles filesOf(Storage storage, long sequenceNr) throws IOException {
    return storage.snapshotArchive.find(Storage.ID, sequenceNr).orElseThrow().files().orElseThrow();
  }

  private RecordDatabase filled(Storage storage, int keys) throws IOException {
    List<Change> changes = new ArrayList<>();
    for (int number = 0; number < keys; number++) {
      changes.add(new Change(key(number), Optional.of(randomBytes(100))));
    }
    RecordDatabase database = storage.databases.create();
    database.write(changes);
    return database;
  }

  private static byte[] key(int number) {
    return "%05d".formatted(number).getBytes(UTF_8);
  }

  /** One of few keys. Some are prefixes of others, and half of the bytes are negative. */
  private byte[] randomKey() {
    byte[] key = randomBytes(random.nextInt(1, 3));
    for (int i = 0; i < key.length; i++) {
      key[i] &= (byte) 0x83;
    }
    return key;
  }

  private byte[] randomBytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private static List<String> contentOf(RecordDatabase database) {
    try (RecordDatabase.Reader reader = database.read(START, END)) {
      return contentOf(reader);
    }
  }

  private static List<String> contentOf(RecordDatabase.Reader reader) {
    NavigableMap<byte[], byte[]> records = new TreeMap<>(Arrays::compareUnsigned);
    for (reader.seek(START); reader.key() != null; reader.next()) {
      records.put(reader.key(), reader.value());
    }
    return contentOf(records);
  }

  private static List<String> contentOf(NavigableMap<byte[], byte[]> records) {
    return records.entrySet().stream().map(record -> Arrays.toString(record.getKey()) + Arrays.toString(record.getValue())).toList();
  }
}
