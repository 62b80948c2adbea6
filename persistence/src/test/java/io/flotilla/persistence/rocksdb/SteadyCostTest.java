package io.flotilla.persistence.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.persistence.rocksdb.JournalStore.Append;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** What an entity does must not get more expensive with all that was done before. The measure is how many keys RocksDB compares. */
class SteadyCostTest {
  private static final int ROUNDS_PER_TENTH = 200;
  private static final byte[] PAYLOAD = new byte[100];

  @FunctionalInterface
  private interface Round {
    void run(long number) throws IOException;
  }

  @TempDir Path folder;
  private RocksDatabase database;
  private RocksRecords records;
  private JournalStore journal;
  private SnapshotStore snapshots;

  /** The writer runs on the test's thread, because RocksDB counts for each thread. */
  @BeforeEach
  void open() {
    database = RocksDatabase.open(new PersistenceSettings(folder, false, 16 << 20, 0));
    GroupSyncWriter writer = new GroupSyncWriter(database, Runnable::run);
    records = new RocksRecords(database.directory(), 1 << 20, DiskReserve.none(folder));
    journal = new JournalStore(database, writer, new NoSegments());
    snapshots = new SnapshotStore(database, DiskReserve.none(folder), writer, new SnapshotFolders(records, Runnable::run));
  }

  @AfterEach
  void close() {
    records.close();
    database.close();
  }

  /** A long history is deleted as a range. Only its end is written here. */
  @ParameterizedTest(name = "up to number {0}")
  @ValueSource(ints = {2, 10_000})
  void manyEntitiesDeleteTheirEvents(int events) throws Exception {
    assertSteady(number -> {
      String id = "entity-" + number;
      persist(id, events - 1, events);
      journal.deleteUpTo(id, events).join();
      assertThat(replay(id)).isEmpty();
      assertThat(journal.highestSequenceNr(id)).isEqualTo(events);
    });
  }

  @Test
  void oneEntityDeletesItsEventsAgainAndAgain() throws Exception {
    assertSteady(number -> {
      persist("entity", number, number);
      assertThat(replay("entity")).hasSize(1);
      journal.deleteUpTo("entity", number).join();
      assertThat(journal.highestSequenceNr("entity")).isEqualTo(number);
    });
  }

  @ParameterizedTest(name = "keep-snapshots = {0}")
  @ValueSource(ints = {0, 2})
  void oneEntitySavesAndLoadsSnapshots(int keep) throws Exception {
    assertSteady(number -> {
      save(number, keep);
      assertThat(newestUpTo(Long.MAX_VALUE)).contains(number);
    });
  }

  @Test
  void oneEntityDeletesItsSnapshotsAgainAndAgain() throws Exception {
    assertSteady(number -> {
      save(number, 0);
      snapshots.delete("entity", 0, number, _ -> true).join();
      assertThat(newestUpTo(Long.MAX_VALUE)).isEmpty();
    });
  }

  @Test
  void skippingDeletedSnapshotsHidesNoOther() throws IOException {
    Random random = new Random(1);
    TreeSet<Long> saved = new TreeSet<>();
    for (int step = 0; step < 2_000; step++) {
      long number = random.nextLong(12);
      if (random.nextBoolean()) {
        int keep = random.nextInt(3);
        save(number, keep);
        saved.add(number);
        saved.headSet(number, true).reversed().stream().skip(keep == 0 ? Long.MAX_VALUE : keep).toList().forEach(saved::remove);
      } else {
        long min = random.nextBoolean() ? 0 : random.nextLong(12);
        boolean sparesOdd = random.nextBoolean();
        snapshots.delete("entity", min, number, manifest -> !sparesOdd || manifest.timestamp() % 2 == 0).join();
        saved.removeIf(other -> min <= other && other <= number && (!sparesOdd || other % 2 == 0));
      }
      for (long upTo = 0; upTo < 12; upTo++) {
        assertThat(newestUpTo(upTo)).as("step %d", step).isEqualTo(Optional.ofNullable(saved.floor(upTo)));
      }
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aShortRecoveryReadsLittle() throws IOException {
    for (int entity = 1_000; entity < 9_000; entity++) {
      persist("entity-" + entity, 1, 2);
    }
    close();
    open();
    assertThat(replay("entity-1000")).hasSize(2);
    long before = bytesReadByThisThread();

    for (int entity = 2_000; entity < 7_000; entity += 50) {
      assertThat(journal.highestSequenceNr("entity-" + entity)).isEqualTo(2);
      assertThat(replay("entity-" + entity)).hasSize(2);
    }

    assertThat((bytesReadByThisThread() - before) / 100).isLessThan(32 << 10);
  }

  private static long bytesReadByThisThread() throws IOException {
    return Long.parseLong(Files.readAllLines(Path.of("/proc/thread-self/io")).getFirst().replace("rchar: ", ""));
  }

  /** A cost that grows with each round would be 19 times as high in the last tenth as in the first. */
  private void assertSteady(Round round) throws IOException, RocksDBException {
    List<Long> comparisons = new ArrayList<>();
    try (RocksDB counter = RocksDB.open(folder.resolve("counter").toString())) {
      counter.setPerfLevel(PerfLevel.ENABLE_COUNT);
      for (long tenth = 0; tenth < 10; tenth++) {
        counter.getPerfContext().reset();
        for (long number = 1; number <= ROUNDS_PER_TENTH; number++) {
          round.run(tenth * ROUNDS_PER_TENTH + number);
        }
        comparisons.add(counter.getPerfContext().getUserKeyComparisonCount());
      }
    }
    assertThat(comparisons.getLast()).as("%s", comparisons).isLessThan(2 * comparisons.getFirst());
  }

  private void persist(String id, long first, long last) {
    journal.write(LongStream.rangeClosed(first, last).mapToObj(number -> new Append(id, number, PAYLOAD)).toList()).join();
  }

  private List<byte[]> replay(String id) {
    List<byte[]> events = new ArrayList<>();
    journal.replay(id, 1, Long.MAX_VALUE, Long.MAX_VALUE, events::add);
    return events;
  }

  /** The timestamp is the sequence number. */
  private void save(long number, int keep) throws IOException {
    snapshots.save(new SnapshotStore.Save("entity", number, number, Optional.empty(), out -> out.write(PAYLOAD), Optional.empty()), keep).join();
  }

  private Optional<Long> newestUpTo(long number) {
    return snapshots.newest("entity", 0, number, _ -> true).map(SnapshotStore.Saved::sequenceNr);
  }
}
