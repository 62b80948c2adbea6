package io.flotilla.persistence.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.persistence.rocksdb.JournalStore.Append;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("store")
class DeletionSpaceTest {
  private static final int EVENT_BYTES = 16 << 10;
  private static final int EVENTS_PER_ROUND = 100;
  private static final int ROUNDS = 200;

  @TempDir Path directory;

  /** Writes 320 MB in total. At most two rounds, 3.2 MB, exist at any time. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theFolderStaysSmallHoweverMuchIsWrittenAndDeleted(boolean hasBlobFiles) {
    PersistenceSettings settings = new PersistenceSettings(directory, false, 1 << 20, 0);
    long largest = 0;
    try (RocksDatabase database = RocksDatabase.open(settings)) {
      database.useBlobFiles(hasBlobFiles, true);
      GroupSyncWriter writer = new GroupSyncWriter(database, Runnable::run);
      JournalStore journal = new JournalStore(database, writer, new NoSegments());
      long sequenceNr = 0;
      for (int round = 0; round < ROUNDS; round++) {
        journal.write(events(sequenceNr + 1, round)).join();
        journal.deleteUpTo("p", sequenceNr).join();
        sequenceNr += EVENTS_PER_ROUND;
        largest = Math.max(largest, Folders.sizeBytes(directory));
      }
      assertThat(journal.highestSequenceNr("p")).isEqualTo(sequenceNr);
    }
    assertThat(largest).isLessThan(100 << 20);
  }

  private static List<Append> events(long firstSequenceNr, int seed) {
    List<Append> events = new ArrayList<>();
    for (int i = 0; i < EVENTS_PER_ROUND; i++) {
      events.add(new Append("p", firstSequenceNr + i, Contents.random(EVENT_BYTES, seed + i)));
    }
    return events;
  }
}
