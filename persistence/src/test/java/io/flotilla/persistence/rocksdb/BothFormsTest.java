package io.flotilla.persistence.rocksdb;

import static io.flotilla.persistence.rocksdb.JournalClient.atomically;
import static io.flotilla.persistence.rocksdb.JournalClient.event;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.persistence.CompactionStep;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import org.apache.pekko.persistence.PersistentRepr;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends the same random requests to a journal in RocksDB, and to one that changes to segments on the way. */
class BothFormsTest {
  private static final int REQUESTS = 600;
  private static final int IDS = 4;

  private static final class Journal implements AutoCloseable {
    private final Path folder;
    private final String setting;
    private TestSystem system;
    private JournalClient client;

    Journal(Path folder, String setting) {
      this.folder = folder;
      this.setting = setting;
      start();
    }

    private void start() {
      system = TestSystem.start(folder, "flotilla.persistence.segment-size = 64 KiB", setting);
      client = new JournalClient(system);
    }

    /** The level is forgotten, as before a node's wiring has set it. */
    void restart() {
      close();
      start();
    }

    RocksPersistence persistence() {
      return RocksPersistence.get(system.system());
    }

    @Override
    public void close() {
      system.close();
    }
  }

  @ParameterizedTest
  @CsvSource({"1, flotilla.persistence.direct-io = on", "2, flotilla.persistence.direct-io = off", "3, flotilla.persistence.fsync = never"})
  void theyGiveEqualAnswers(long seed, String setting, @TempDir Path folder) {
    Random random = new Random(seed);
    long[] lastNumbers = new long[IDS];
    try (Journal plain = new Journal(folder.resolve("plain"), "flotilla.persistence.fsync = never");
        Journal tiered = new Journal(folder.resolve("tiered"), setting)) {
      for (int request = 1; request <= REQUESTS; request++) {
        int highestId = random.nextInt(IDS);
        int id = Math.min(highestId, random.nextInt(IDS));
        Function<JournalClient, Object> call = randomCall(random, id, lastNumbers);
        assertThat(call.apply(tiered.client)).as("request %d", request).isEqualTo(call.apply(plain.client));
        if (request == REQUESTS / 10) {
          assertThat(folder.resolve("tiered/journal")).doesNotExist();
          tiered.persistence().follow(() -> TieredJournal.LEVEL);
        } else if (request % (REQUESTS / 4) == 0) {
          tiered.restart();
        } else if (request % 70 == 0) {
          assertThat(tiered.persistence().space().compactJournal()).isNotEqualTo(CompactionStep.LACKED_ROOM);
        }
      }
      for (int id = 0; id < IDS; id++) {
        assertThat(tiered.client.replay("id" + id)).isEqualTo(plain.client.replay("id" + id));
      }
      assertThat(tiered.persistence().events().usesSegments()).isTrue();
      assertThat(folder.resolve("plain/journal")).doesNotExist();
    }
  }

  private static Function<JournalClient, Object> randomCall(Random random, int id, long[] lastNumbers) {
    long last = lastNumbers[id];
    int kind = random.nextInt(10);
    if (kind == 0) {
      long upTo = random.nextInt(10) == 0 ? Long.MAX_VALUE : Math.max(0, last - random.nextInt(30));
      return client -> client.deleteUpTo("id" + id, upTo);
    }
    if (kind <= 3) {
      long from = Math.max(0, last - random.nextInt(50));
      long to = random.nextBoolean() ? Long.MAX_VALUE : from + random.nextInt(20);
      long max = random.nextBoolean() ? Long.MAX_VALUE : random.nextInt(20);
      return client -> describe(client.replay("id" + id, from, to, max));
    }
    PersistentRepr[] events = new PersistentRepr[1 + random.nextInt(3)];
    for (int i = 0; i < events.length; i++) {
      lastNumbers[id] += random.nextInt(10) == 0 ? 2 : 1;
      PersistentRepr plain = event("id" + id, lastNumbers[id], ("é" + lastNumbers[id]).repeat(random.nextInt(random.nextInt(30) == 0 ? 30_000 : 500)));
      events[i] = random.nextBoolean() ? plain : plain.withMetadata("meta").withManifest("adapter").withTimestamp(random.nextInt(1, 1000));
    }
    return client -> client.write(atomically(events)).stream().map(Object::getClass).toList();
  }

  /** Pekko's events leave the timestamp and the metadata out of their equality. */
  private static Object describe(JournalClient.Replayed replayed) {
    return List.of(replayed, replayed.events().stream().map(event -> List.of(event.timestamp(), event.metadata())).toList());
  }
}
