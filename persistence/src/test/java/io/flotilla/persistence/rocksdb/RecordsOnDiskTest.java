package io.flotilla.persistence.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.persistence.CompactionStep;
import io.flotilla.persistence.ContentWithFiles;
import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.RecordDatabase;
import io.flotilla.persistence.RecordDatabases;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.persistence.StoredContent;
import io.flotilla.persistence.StreamedSnapshot;
import java.io.IOError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordsOnDiskTest {
  private static final int KEYS = 1_000;

  @TempDir Path directory;
  private long freeBytes = 1 << 30;
  private RocksRecords records;

  @BeforeEach
  void open() {
    NativeLibrary.load(directory);
    records = new RocksRecords(directory, 1 << 20, new DiskReserve(directory.resolve("reserve"), 1 << 20, () -> freeBytes));
  }

  @AfterEach
  void close() {
    records.close();
  }

  private static byte[] key(int number) {
    return "key%05d".formatted(number).getBytes(UTF_8);
  }

  private static byte[] value(int number) {
    return Contents.random(1_000, number);
  }

  private static RecordDatabase filled(RecordDatabases databases) throws IOException {
    RecordDatabase database = databases.create();
    database.write(IntStream.range(0, KEYS).mapToObj(i -> new RecordDatabase.Change(key(i), Optional.of(value(i)))).toList());
    return database;
  }

  private static Path tableOf(SnapshotFiles files) throws IOException {
    return Folders.largest(((SnapshotFolder) files).path(), ".sst");
  }

  @Test
  void aCheckpointCopiesNoTableAndOutlivesLaterWrites() throws IOException {
    RecordDatabase database = filled(records);
    SnapshotFiles files = database.checkpoint();
    assertThat(Files.getAttribute(tableOf(files), "unix:nlink")).isEqualTo(2);
    database.close();
    try (RecordDatabase copy = files.open()) {
      copy.clear(key(0), key(KEYS));
      SnapshotFiles _ = copy.checkpoint();
      assertThat(copy.get(key(7))).isNull();
    }
    assertThat(files.open().get(key(7))).isEqualTo(value(7));
  }

  @Test
  void singleDeletionsBeforeARestartAreFreedOnceACompactionHasRoom() throws IOException {
    RecordDatabase former = filled(records);
    SnapshotFiles _ = former.checkpoint();
    former.write(IntStream.range(0, KEYS).filter(i -> i % 10 != 7)
        .mapToObj(i -> new RecordDatabase.Change(key(i), Optional.empty())).toList());
    RecordDatabase database = former.checkpoint().open();
    long fullBytes = database.sizeBytes();

    freeBytes = 0;
    assertThat(database.compact()).isEqualTo(CompactionStep.LACKED_ROOM);
    freeBytes = 1 << 30;
    assertThat(database.compact()).isEqualTo(CompactionStep.FINISHED);

    SnapshotFiles _ = database.checkpoint();
    assertThat(database.sizeBytes()).isBetween(fullBytes / 20, fullBytes / 5);
    assertThat(database.get(key(7))).isEqualTo(value(7));
    assertThat(database.get(key(8))).isNull();
  }

  @Test
  void aClearedRangeIsFreedByACompactionButStaysInAReader() throws IOException {
    RecordDatabase database = filled(records);
    SnapshotFiles _ = database.checkpoint();
    long fullBytes = database.sizeBytes();
    try (RecordDatabase.Reader reader = database.read(key(0), key(KEYS))) {
      database.clear(key(0), key(KEYS - 100));
      assertThat(database.compact()).isEqualTo(CompactionStep.FINISHED);
      SnapshotFiles _ = database.checkpoint();
      assertThat(database.sizeBytes()).isBetween(fullBytes / 20, fullBytes / 5);
      reader.seekBefore(key(8));
      assertThat(reader.value()).isEqualTo(value(7));
    }
  }

  @Test
  void aDamagedTableIsNamedAndGivesNoWrongValue() throws IOException {
    SnapshotFiles files = filled(records).checkpoint();
    Folders.change(tableOf(files), bytes -> Folders.flip(bytes, bytes.length / 2));
    String name = tableOf(files).getFileName().toString();
    RecordDatabase damaged = files.open();
    assertThatThrownBy(() -> IntStream.range(0, KEYS).forEach(i -> assertThat(damaged.get(key(i))).isEqualTo(value(i))))
        .isInstanceOf(IOError.class).cause().isInstanceOf(CorruptedDataException.class).hasMessageContaining(name);
    try (RecordDatabase.Reader reader = damaged.read(key(0), key(KEYS))) {
      assertThatThrownBy(() -> {
        for (reader.seek(key(0)); reader.key() != null; reader.next()) {
          assertThat(reader.value()).hasSize(1_000);
        }
      }).isInstanceOf(IOError.class).hasMessageContaining(name);
    }
    assertThatThrownBy(() -> send(files)).isInstanceOf(IOException.class).hasMessageContaining(name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"missing", "short"})
  void aMissingOrShortTableIsNamed(String damage) throws IOException {
    SnapshotFiles files = filled(records).checkpoint();
    Path table = tableOf(files);
    Files.delete(table);
    if (damage.equals("short")) {
      Files.write(table, new byte[100]);
    }
    assertThatThrownBy(files::open).isInstanceOf(IOError.class).hasMessageContaining(table.getFileName().toString());
  }

  private SnapshotFiles send(SnapshotFiles files) throws IOException {
    RecordDatabases.Incoming incoming = records.receive();
    for (Map.Entry<String, Long> file : files.sizes().entrySet()) {
      incoming.append(file.getKey(), files.read(file.getKey(), 0, file.getValue().intValue()));
    }
    return incoming.finish();
  }

  @Test
  void receivedFilesAreTheSame() throws IOException {
    SnapshotFiles files = filled(records).checkpoint();
    SnapshotFiles received = send(files);
    assertThat(received.sizes()).isEqualTo(files.sizes());
    assertThat(received.open().get(key(7))).isEqualTo(value(7));
  }

  @Test
  void receivedFilesLeaveRoomForTheJournal() throws IOException {
    SnapshotFiles files = filled(records).checkpoint();
    freeBytes = 1_000;
    assertThatThrownBy(() -> send(files)).hasMessageContaining("Not enough space");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "..", "../CURRENT", "/CURRENT", "a/b", ".hidden"})
  void aReceivedNameCannotLeaveTheFolder(String name) throws IOException {
    RecordDatabases.Incoming incoming = records.receive();
    assertThatThrownBy(() -> incoming.append(name, new byte[1])).isInstanceOf(IOException.class);
    assertThat(Folders.sizeBytes(directory)).isZero();
  }

  @Test
  void aStartKeepsOnlyTheFoldersOfSavedSnapshots() throws IOException {
    Path data = directory.resolve("node");
    Path snapshots = data.resolve("rocksdb/records/snapshots");
    try (TestSystem system = TestSystem.start(data)) {
      SnapshotClient client = new SnapshotClient(system);
      client.save("p", 1, Contents.streamed("header", new byte[] {1}));
      StoredContent content = Contents.contentOf(client.load("p").orElseThrow());
      RecordDatabase database = filled(RocksPersistence.get(system.system()).records());
      client.save("p", 2, new StreamedSnapshot("header", new ContentWithFiles(content, database.checkpoint())));
      Files.move(((SnapshotFolder) database.checkpoint()).path(), snapshots.resolve("77")); // A crash came before its manifest.
      SnapshotFiles _ = database.checkpoint();
    }
    try (TestSystem system = TestSystem.start(data)) {
      StoredContent loaded = Contents.contentOf(new SnapshotClient(system).load("p").orElseThrow());
      SnapshotFolder files = (SnapshotFolder) loaded.files().orElseThrow();
      assertThat(RecordFolders.list(snapshots.getParent())).isEqualTo(List.of(snapshots));
      assertThat(RecordFolders.list(snapshots)).isEqualTo(List.of(files.path()));
      assertThat(files.open().get(key(7))).isEqualTo(value(7));
    }
  }

  @Test
  void eachBitOfASnapshotsListOfFilesCounts() throws IOException {
    SnapshotFiles files = checkpointOfTwoTables();
    Path manifest = manifestOf(files);
    byte[] intact = Files.readAllBytes(manifest);
    for (int position = 0; position < intact.length; position++) {
      Files.write(manifest, Folders.flip(intact, position));
      assertThatThrownBy(files::open).isInstanceOf(IOError.class).hasMessageContaining(manifest.toString());
    }
  }

  @Test
  void aFollowerRefusesDamageInAnyFile() throws IOException {
    SnapshotFiles files = checkpointOfTwoTables();
    Random random = new Random(1);
    for (Path file : Folders.files(((SnapshotFolder) files).path())) {
      byte[] intact = Files.readAllBytes(file);
      for (int i = 0; i < Math.min(3, intact.length); i++) {
        int position = random.nextInt(intact.length);
        Files.write(file, i == 0 ? Arrays.copyOf(intact, position) : Folders.flip(intact, position));
        assertThatThrownBy(() -> send(files)).isInstanceOf(IOException.class).hasMessageContaining(file.getFileName().toString());
      }
      Files.write(file, intact);
    }
  }

  /** Release 1.0.0 wrote such snapshots. */
  @Test
  @Tag("slow")
  @Tag("store")
  void aSnapshotWithoutOurChecksumsGivesAllItsRecordsOrIsRefused() throws IOException {
    SnapshotFiles files = checkpointOfTwoTables();
    Files.delete(((SnapshotFolder) files).path().resolve(SnapshotChecksums.FILE));
    assertThat(send(send(files).open().checkpoint()).open().get(key(KEYS))).isEqualTo(value(KEYS));
    Path manifest = manifestOf(files);
    byte[] intact = Files.readAllBytes(manifest);
    for (int position = 0; position < intact.length; position++) {
      for (byte[] damaged : List.of(Folders.flip(intact, position), Arrays.copyOf(intact, position))) {
        Files.write(manifest, damaged);
        try (RecordDatabase opened = files.open()) { // The last record of the list may name no table.
          assertThat(List.of(opened.get(key(7)), opened.get(key(KEYS)))).containsExactly(value(7), value(KEYS));
        } catch (IOError refused) {
          assertThat(refused).hasMessageContaining(manifest.getFileName().toString());
        }
      }
    }
  }

  private SnapshotFiles checkpointOfTwoTables() throws IOException {
    RecordDatabase database = filled(records);
    SnapshotFiles _ = database.checkpoint();
    database.write(List.of(new RecordDatabase.Change(key(KEYS), Optional.of(value(KEYS)))));
    return database.checkpoint();
  }

  private static Path manifestOf(SnapshotFiles files) throws IOException {
    Path folder = ((SnapshotFolder) files).path();
    return folder.resolve(Files.readString(folder.resolve("CURRENT")).strip());
  }
}
