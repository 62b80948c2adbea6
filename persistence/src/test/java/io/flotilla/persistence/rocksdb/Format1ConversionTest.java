package io.flotilla.persistence.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.StreamedSnapshot;
import io.flotilla.persistence.rocksdb.JournalClient.Replayed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import scala.Option;

/**
 * Opens two databases that the plugins of commit c516f53 have written. They must never be recorded again.
 * The first has every kind of event and snapshot. Commit 83f65c34 has later written events into the second.
 */
class Format1ConversionTest {
  private static final String ALONE = "plugin-format-1.zip";
  private static final String MIXED = "plugin-format-1-and-2.zip";
  private static final String SUFFIX = "-old";
  /** Pekko's serializer for addresses needs a manifest. */
  private static final Address WITH_MANIFEST = new Address("pekko", "shop", "localhost", 7355);
  private static final int CHUNK = 256 << 10;

  @TempDir Path folder;

  @Test
  void everythingIsRecoveredAndNumberingContinues() throws IOException {
    Path data = unpack(ALONE);
    try (TestSystem system = start(data)) {
      assertRecovered(system);
      new JournalClient(system).write("emptied", 4, 4);
      new SnapshotClient(system).save("emptied", 4, "new state");
    }
    try (TestSystem system = start(data)) {
      assertThat(new JournalClient(system).replay("emptied").payloads()).containsExactly("a-4");
      assertThat(new SnapshotClient(system).load("emptied").orElseThrow().snapshot()).isEqualTo("new state");
      assertSnapshotsRecovered(new SnapshotClient(system));
    }
  }

  @Test
  void onlyAMarkRemainsThatMakesTheOldPluginRefuseTheDatabase() throws IOException {
    Path data = unpack(ALONE);
    start(data).close();
    Map<String, String> records = records(data);
    assertThat(records).containsEntry("01", "02");
    assertThat(records.keySet()).noneMatch(key -> key.matches("02|10.*|[234]000000000.*"));
    assertThat(records.keySet()).filteredOn(key -> key.startsWith("50")).hasSize(4);
    try (RocksDatabase database = RocksDatabase.open(settings(data))) {
      assertThat(database.contentIds()).hasSize(3);
    }
  }

  @Test
  void aCrashAfterAnyWriteLosesNothing() throws IOException {
    List<Path> crashes = crashesDuringConversion(unpack(ALONE), "");
    assertThat(crashes).hasSizeGreaterThan(15);
    for (Path crashed : crashes) {
      try (TestSystem system = start(crashed)) {
        assertRecovered(system);
      }
    }
  }

  @Test
  void twoHistoriesOfOneIdAreRefusedAndNoRecordChanges() throws IOException {
    Path data = unpack(MIXED);
    Map<String, String> before = records(data);
    assertThatThrownBy(() -> start(data).close()).isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("again: both, both emptied. ").hasMessageContaining(Format1Collisions.SUFFIX_KEY);
    assertThatThrownBy(() -> start(data, Format1Collisions.SUFFIX_KEY + " = \" emptied\"").close())
        .hasMessageContaining("has the persistence id both emptied");
    assertThat(records(data)).isEqualTo(before);
  }

  @Test
  void aSuffixKeepsBothHistoriesEvenAfterACrash() throws IOException {
    for (Path crashed : crashesDuringConversion(unpack(MIXED), SUFFIX)) {
      try (TestSystem system = start(crashed, Format1Collisions.SUFFIX_KEY + " = \"-old\"")) {
        JournalClient journal = new JournalClient(system);
        assertThat(journal.replay("both").payloads()).containsExactly("new-1");
        assertThat(journal.replay("both-old").payloads()).containsExactly("a-1", "a-2");
        assertThat(journal.replay("both-old").events()).extracting(PersistentRepr::persistenceId).containsOnly("both-old");
        assertThat(journal.replay("both emptied").highestSequenceNr()).isEqualTo(1);
        assertThat(journal.replay("both emptied-old").payloads()).containsExactly("a-1");
        assertThat(journal.replay("only old").payloads()).containsExactly("a-1");
        assertThat(journal.replay("only new").payloads()).containsExactly("new-1");
      }
    }
  }

  @Test
  void theFolderOfANodeIsLeftToTheCommand() throws IOException {
    Path data = unpack(ALONE);
    Files.writeString(data.resolve("FORMAT"), "format=1");
    assertThatThrownBy(() -> start(data).close()).hasMessageContaining("flotilla upgrade --data");
  }

  @Test
  void anyDamageToARecordIsReported() throws IOException, RocksDBException {
    Random random = new Random(1);
    Path data = unpack(ALONE);
    List<Map.Entry<String, String>> records =
        records(data).entrySet().stream().filter(record -> record.getKey().matches("[1-4].*")).toList();
    try (RocksDatabase database = RocksDatabase.open(settings(data))) {
      for (int i = 0; i < 200; i++) {
        Map.Entry<String, String> record = records.get(random.nextInt(records.size()));
        byte[] intact = HexFormat.of().parseHex(record.getValue());
        int position = random.nextInt(intact.length);
        put(database, record.getKey(), random.nextBoolean() ? Folders.flip(intact, position) : Arrays.copyOf(intact, position));
        assertThatThrownBy(() -> readAll(new Format1Reader(database)))
            .isInstanceOf(CorruptedDataException.class).hasMessageContaining(record.getKey());
        put(database, record.getKey(), intact);
      }
    }
  }

  private static void assertRecovered(TestSystem system) throws IOException {
    JournalClient journal = new JournalClient(system);
    Replayed cart = journal.replay("cart|Köln");
    assertThat(cart.payloads()).containsExactly("a-3", "tagged", Order.SAMPLE, WITH_MANIFEST);
    assertThat(cart.events()).extracting(PersistentRepr::sequenceNr).containsExactly(3L, 4L, 5L, 6L);
    PersistentRepr last = cart.events().getLast();
    assertThat(last.persistenceId()).isEqualTo("cart|Köln");
    assertThat(last.manifest()).isEqualTo("v2");
    assertThat(last.writerUuid()).isEqualTo(JournalClient.WRITER_UUID);
    assertThat(last.timestamp()).isEqualTo(1_234_567_890_123L);
    assertThat(last.metadata()).isEqualTo(Option.apply("origin"));
    assertThat(journal.replay("emptied").payloads()).isEmpty();
    assertThat(journal.replay("emptied").highestSequenceNr()).isEqualTo(3);
    assertThat(journal.replay("four").payloads()).containsExactly("a-1", "a-2");
    assertSnapshotsRecovered(new SnapshotClient(system));
  }

  private static void assertSnapshotsRecovered(SnapshotClient snapshots) throws IOException {
    SelectedSnapshot latest = snapshots.load("cart|Köln").orElseThrow();
    assertThat(latest.snapshot()).isEqualTo(WITH_MANIFEST);
    assertThat(latest.metadata().sequenceNr()).isEqualTo(5);
    assertThat(latest.metadata().metadata()).isEqualTo(Option.apply("version vector"));
    assertThat(latest.metadata().timestamp()).isEqualTo(1_798_268_993_009L);
    // The snapshot with the sequence number 4 was deleted.
    assertThat(snapshots.load("cart|Köln", SnapshotSelectionCriteria.create(4, Long.MAX_VALUE)).orElseThrow().snapshot())
        .isEqualTo(Order.SAMPLE);
    // Pekko's header makes this content grow from one chunk to two.
    assertThat(snapshots.load("one chunk").orElseThrow().snapshot()).isEqualTo(pattern(CHUNK));
    assertThat(snapshots.load("large").orElseThrow().snapshot()).isEqualTo(pattern(2 * CHUNK + 1));
    assertStreamed(snapshots, "streamed empty", 0);
    assertStreamed(snapshots, "streamed small", 100);
    assertStreamed(snapshots, "streamed large", 2 * CHUNK);
  }

  private static void assertStreamed(SnapshotClient snapshots, String persistenceId, int bytes) throws IOException {
    SelectedSnapshot selected = snapshots.load(persistenceId).orElseThrow();
    assertThat(((StreamedSnapshot) selected.snapshot()).header()).isEqualTo("header");
    assertThat(Contents.read(Contents.contentOf(selected), 0)).isEqualTo(pattern(bytes));
  }

  private static byte[] pattern(int bytes) {
    byte[] content = new byte[bytes];
    for (int i = 0; i < bytes; i++) {
      content[i] = (byte) (i % 251);
    }
    return content;
  }

  /** Converts with the smallest batches, and returns a copy of the folder for each write. */
  private List<Path> crashesDuringConversion(Path data, String suffix) {
    List<Path> crashes = new ArrayList<>();
    try (RocksDatabase database = RocksDatabase.open(settings(data))) {
      new Format1Conversion(database, DiskReserves.open(settings(data)).ofDatabase(), 1, () -> {
        try {
          crashes.add(Folders.crashImage(data, folder.resolve("crash-" + crashes.size())));
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }).run(suffix);
    }
    assertThat(crashes).isNotEmpty();
    return crashes;
  }

  private static void readAll(Format1Reader reader) {
    for (Format1Reader.History history : reader.histories()) {
      reader.forEachEvent(history, _ -> { });
      var _ = reader.deletion(history);
      var _ = reader.snapshots(history);
    }
  }

  private static void put(RocksDatabase database, String hexKey, byte[] record) throws RocksDBException {
    try (WriteBatch batch = new WriteBatch()) {
      batch.put(HexFormat.of().parseHex(hexKey), record);
      database.write(batch);
    }
  }

  /** All keys and records, in hexadecimal. */
  private static Map<String, String> records(Path data) {
    Map<String, String> records = new TreeMap<>();
    try (RocksDatabase database = RocksDatabase.open(settings(data))) {
      database.scan(new byte[] {0}, new byte[] {-1}, (key, record) -> {
        records.put(HexFormat.of().formatHex(key), HexFormat.of().formatHex(record));
        return true;
      });
    }
    return records;
  }

  private static PersistenceSettings settings(Path data) {
    return new PersistenceSettings(data, false, 1 << 20, 0);
  }

  private static TestSystem start(Path data, String... settings) {
    TestSystem system = TestSystem.start(data, Order.SETTINGS, String.join("\n", settings));
    try {
      var _ = RocksPersistence.get(system.system());
      return system;
    } catch (RuntimeException refused) {
      system.close();
      throw refused;
    }
  }

  private Path unpack(String name) throws IOException {
    Path database = Files.createDirectories(folder.resolve("data/rocksdb"));
    try (ZipInputStream zip = new ZipInputStream(getClass().getResourceAsStream("/golden/" + name))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Files.copy(zip, database.resolve(entry.getName()));
      }
    }
    return database.getParent();
  }
}
