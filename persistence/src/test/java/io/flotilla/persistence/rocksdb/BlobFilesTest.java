package io.flotilla.persistence.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.codec.Level;
import io.flotilla.persistence.CompactionStep;
import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.rocksdb.JournalStore.Append;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rocksdb.RocksDBException;

class BlobFilesTest {
  private static final int MIB = 1 << 20;
  private static final int EVENT_BYTES = 100_000;
  private static final int QUIET_BYTES = 3000;

  @TempDir Path directory;
  private RocksDatabase database;
  private JournalStore journal;

  enum Damage {
    FLIPPED, CUT, MISSING;

    void applyTo(Path file) throws IOException {
      switch (this) {
        case FLIPPED -> Folders.change(file, bytes -> Folders.flip(bytes, bytes.length / 2));
        case CUT -> Folders.change(file, bytes -> Arrays.copyOf(bytes, bytes.length / 2));
        case MISSING -> Files.delete(file);
      }
    }
  }

  @BeforeEach
  void open() {
    use(RocksDatabase.open(settings()));
    database.useBlobFiles(true, true);
  }

  private void use(RocksDatabase opened) {
    database = opened;
    journal = new JournalStore(database, new GroupSyncWriter(database, Runnable::run), new NoSegments());
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void onlyLargeEventsEnterThemAndOnlyWhileTheyAreOn() throws IOException {
    database.useBlobFiles(false, true);
    write("busy", 1, EVENT_BYTES);
    close();
    open();
    write("busy", 2, 1000);
    close();
    assertThat(blobBytes()).isZero();

    open();
    write("busy", 3, EVENT_BYTES);
    close();
    open();

    assertThat(blobBytes()).isGreaterThan(EVENT_BYTES);
    assertThat(replay("busy")).containsExactly(event(1, EVENT_BYTES), event(2, 1000), event(3, EVENT_BYTES));
  }

  @Test
  @Timeout(120)
  void aNodeBeginsThemOnlyAtTheirLevel(@TempDir Path data) throws IOException {
    AtomicInteger level = new AtomicInteger(Level.FLOOR - 1);
    AtomicInteger looks = new AtomicInteger();
    for (boolean isExpected : List.of(false, true)) {
      try (TestSystem system = TestSystem.start(data)) {
        looks.set(0);
        RocksPersistence persistence = RocksPersistence.get(system.system());
        persistence.follow(() -> {
          looks.incrementAndGet();
          return level.get();
        });
        while (looks.get() < 2) {
          LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        }
        persistence.journal().write(List.of(new Append("busy", level.getAndIncrement(), event(1, EVENT_BYTES)))).join();
      }
      assertThat(Folders.files(data).stream().anyMatch(file -> file.toString().endsWith(BlobFileCheck.ENDING))).isEqualTo(isExpected);
    }
  }

  @Test
  void aReclaimFreesTheFilesThatAQuietGroupPins() throws IOException {
    pinFiles(20);

    assertThat(spaceWith(100 * MIB).compactJournal()).isEqualTo(CompactionStep.FINISHED);

    assertThat(blobBytes()).isLessThan(MIB);
    assertQuietEvents(20);
  }

  @Test
  @Timeout(120)
  void pinnedFilesAreCollectedOnceTheyAreMostlyGarbage() throws IOException {
    pinFiles(100);
    assertThat(blobBytes()).isGreaterThan(90 * MIB);
    DiskReserve reserve = reserveWith(100 * MIB);
    assertThat(database.compact(new CompactionPass(reserve))).isEqualTo(CompactionStep.FINISHED);

    while (blobBytes() > 70 * MIB) {
      database.useBlobFiles(true, true);
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }

    assertQuietEvents(100);
  }

  /** Each round fills about one file. */
  private void pinFiles(int rounds) {
    for (int round = 0; round < rounds; round++) {
      write("quiet", round + 1, QUIET_BYTES);
      for (int i = 1; i <= 10; i++) {
        write("busy", 10L * round + i, EVENT_BYTES);
      }
    }
    journal.deleteUpTo("busy", Long.MAX_VALUE).join();
  }

  private void assertQuietEvents(int count) {
    List<byte[]> events = replay("quiet");
    assertThat(events).hasSize(count);
    for (int i = 0; i < count; i++) {
      assertThat(events.get(i)).isEqualTo(event(i + 1, QUIET_BYTES));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aDamagedFileIsNamedAndNothingChanged(Damage damage) throws IOException {
    Path file = fileWithOneEvent();
    close();
    damage.applyTo(file);
    Map<String, Long> before = Folders.contents(directory);

    assertThatThrownBy(() -> RocksDatabase.open(settings())).isInstanceOf(CorruptedDataException.class)
        .hasMessageContaining(file.toString());
    assertThat(Folders.contents(directory)).isEqualTo(before);
  }

  @ParameterizedTest
  @EnumSource
  void damageToAFileInUseIsNamedToo(Damage damage) throws IOException {
    Path file = fileWithOneEvent();
    damage.applyTo(file);

    assertThatThrownBy(() -> replay("b")).isInstanceOf(CorruptedDataException.class).hasMessageContaining(file.toString());
  }

  @ParameterizedTest
  @EnumSource
  void aSalvageReadsTheHistoriesBesideADamagedEvent(Damage damage) throws IOException {
    Path file = fileWithOneEvent();
    write("a", 1, EVENT_BYTES);
    write("c", 1, EVENT_BYTES);
    close();
    damage.applyTo(file);

    try (StoppedDatabase stopped = StoppedDatabase.open(directory, null)) {
      assertThat(stopped.damage().orElseThrow()).contains(file.toString());
      assertThatThrownBy(() -> stopped.historyOf("b").forEachEvent(_ -> { })).isInstanceOf(CorruptedDataException.class);
    }
    use(RocksDatabase.openDamaged(settings()));
    assertThat(replay("a")).containsExactly(event(1, EVENT_BYTES));
    assertThat(replay("c")).containsExactly(event(1, EVENT_BYTES));
  }

  @Test
  void aFileThatCouldNotBeWrittenIsNoDamage() {
    String failure = "While appending to file: %s: No space left on device".formatted(directory.resolve("000007.blob"));

    assertThat(BlobFileCheck.isMissingFile(new RocksDBException(failure))).isFalse();
  }

  @Test
  void everyFlippedBitAndEveryLostEndIsFound() throws IOException {
    write("b", 1, QUIET_BYTES);
    write("b", 2, QUIET_BYTES);
    close();
    Path file = Folders.largest(directory, BlobFileCheck.ENDING);
    byte[] intact = Files.readAllBytes(file);
    BlobFileCheck.verify(file);
    Random random = new Random(1);

    for (int run = 0; run < 600; run++) {
      // The headers and the footer are at the two ends.
      int position = run < 100 ? run : run < 150 ? intact.length - (run - 99) : random.nextInt(intact.length);
      for (byte[] damaged : List.of(Folders.flip(intact, position), Arrays.copyOf(intact, position))) {
        Files.write(file, damaged);
        assertThatThrownBy(() -> BlobFileCheck.verify(file), "byte %d", position).isInstanceOf(CorruptedDataException.class);
      }
    }
  }

  private Path fileWithOneEvent() throws IOException {
    write("b", 1, EVENT_BYTES);
    close();
    open();
    return Folders.largest(directory, BlobFileCheck.ENDING);
  }

  private FolderSpace spaceWith(long freeBytes) {
    return new FolderSpace(database, journal, new DiskReserves(List.of(reserveWith(freeBytes))));
  }

  private DiskReserve reserveWith(long freeBytes) {
    return new DiskReserve(directory.resolve("reserve"), 0, () -> freeBytes);
  }

  private PersistenceSettings settings() {
    return new PersistenceSettings(directory, false, MIB, 0);
  }

  private void write(String id, long sequenceNr, int bytes) {
    journal.write(List.of(new Append(id, sequenceNr, event(sequenceNr, bytes)))).join();
  }

  private static byte[] event(long sequenceNr, int bytes) {
    return Contents.random(bytes, sequenceNr);
  }

  private List<byte[]> replay(String id) {
    List<byte[]> events = new ArrayList<>();
    journal.replay(id, 1, Long.MAX_VALUE, Long.MAX_VALUE, events::add);
    return events;
  }

  private long blobBytes() throws IOException {
    return RecordFolders.list(database.directory()).stream().filter(file -> file.toString().endsWith(BlobFileCheck.ENDING))
        .mapToLong(file -> file.toFile().length()).sum();
  }
}
