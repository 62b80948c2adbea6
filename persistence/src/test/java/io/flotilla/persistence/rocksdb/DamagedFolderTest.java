package io.flotilla.persistence.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.DataDirectory;
import io.flotilla.persistence.RecordDatabase;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.persistence.StoredContent;
import java.io.IOError;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Damages each file of a data folder by flipped bits, by cuts, and by deleting it. The storage of a node must then give
 * the same answers as before, or refuse with the name of the file. {@code -Ddamage.seed=N} chooses other damages.
 */
@Tag("slow")
@Tag("store")
class DamagedFolderTest {
  private static final long SEED = Long.getLong("damage.seed", 1);
  private static final String REPLICA = "raft|g1|n1";
  private static final int DAMAGES_OF_EACH_KIND = 2;
  /** Damage to the last record of a file looks most like a crash. */
  private static final int END_BYTES = 60;

  private final Random random = new Random(SEED);
  @TempDir Path folder;
  private int copies;

  @FunctionalInterface
  private interface Damage {
    void applyTo(Path file) throws IOException;
  }

  @ParameterizedTest(name = "killed: {0}")
  @ValueSource(booleans = {true, false})
  void eachDamageIsHarmlessOrRefusedWithTheNameOfItsFile(boolean isKilled) throws IOException {
    Path intact = write(isKilled);
    Map<String, Integer> expected = answersOf(copyOf(intact));
    List<String> faults = new ArrayList<>();
    for (Path file : Folders.files(intact)) {
      Path name = intact.relativize(file);
      for (Map.Entry<String, Damage> damage : damagesOf((int) Files.size(file)).entrySet()) {
        Path copy = copyOf(intact);
        damage.getValue().applyTo(copy.resolve(name));
        faultOf(copy, name, expected).ifPresent(fault -> faults.add("%s, %s: %s".formatted(name, damage.getKey(), fault)));
      }
    }
    assertThat(expected).containsKeys("level", "node", "event 60", "content", "record 599");
    assertThat(String.join("\n", faults)).as("damage.seed=%d", SEED).isEmpty();
  }

  private Map<String, Damage> damagesOf(int size) {
    Map<String, Damage> damages = new TreeMap<>(Map.of("missing", Files::delete));
    for (int i = 0; i < DAMAGES_OF_EACH_KIND && size > 0; i++) {
      int first = i % 2 == 0 ? 0 : Math.max(0, size - END_BYTES);
      int length = random.nextInt(first, size);
      int position = random.nextInt(first, size);
      int bit = random.nextInt(Byte.SIZE);
      damages.put("cut to " + length, file -> Folders.change(file, bytes -> Arrays.copyOf(bytes, length)));
      damages.put("bit %d of byte %d".formatted(bit, position), file -> Folders.change(file, bytes -> {
        bytes[position] ^= (byte) (1 << bit);
        return bytes;
      }));
    }
    return damages;
  }

  private static Optional<String> faultOf(Path damaged, Path file, Map<String, Integer> expected) {
    try {
      return answersOf(damaged).equals(expected) ? Optional.empty() : Optional.of("wrong answers");
    } catch (CorruptedDataException | DataDirectory.RefusedException | UncheckedIOException | IOException | IOError refused) {
      return Optional.of(refused.toString()).filter(message -> !message.contains(file.getFileName().toString()));
    }
  }

  private static Map<String, Integer> answersOf(Path data) throws IOException {
    try (Storage storage = new Storage(data)) {
      return storage.readAll();
    }
  }

  /** The folder has been used by two runs. After a kill, the second run's last writes are only in the write-ahead log. */
  private Path write(boolean isKilled) throws IOException {
    Path live = folder.resolve("live");
    try (Storage storage = new Storage(live)) {
      storage.directory.raiseTo(2);
      storage.append(1, 30);
    }
    try (Storage storage = new Storage(live)) {
      storage.saveSnapshot(30);
      storage.nodeRecord.write("replicas".getBytes(UTF_8));
      storage.append(31, 60);
      return isKilled ? quietCopyOf(live) : live;
    }
  }

  /** RocksDB deletes files in the background. */
  private Path quietCopyOf(Path live) throws IOException {
    while (true) {
      try {
        Map<String, Long> before = Folders.contents(live);
        Path copy = copyOf(live);
        if (before.equals(Folders.contents(live))) {
          return copy;
        }
      } catch (NoSuchFileException _) {
        // The next attempt does not list the file.
      }
    }
  }

  private Path copyOf(Path data) throws IOException {
    return Folders.crashImage(data, folder.resolve("copy" + copies++));
  }

  /** What a node opens in its data folder, without the actors. */
  private static final class Storage implements AutoCloseable {
    private final DataDirectory directory;
    private final RocksDatabase database;
    private final RocksRecords records;
    private final JournalStore journal;
    private final SnapshotStore snapshots;
    private final NodeRecordStore nodeRecord;

    Storage(Path data) {
      directory = DataDirectory.open(data, "n1");
      try {
        database = RocksDatabase.open(new PersistenceSettings(data, true, 1 << 20, 0));
      } catch (RuntimeException refused) {
        directory.close();
        throw refused;
      }
      DiskReserve reserve = new DiskReserve(data.resolve("reserve"), 0, () -> Long.MAX_VALUE);
      GroupSyncWriter writer = new GroupSyncWriter(database, Runnable::run);
      records = new RocksRecords(database.directory(), 1 << 20, reserve);
      journal = new JournalStore(database, writer, new NoSegments());
      snapshots = new SnapshotStore(database, reserve, writer, new SnapshotFolders(records, Runnable::run));
      nodeRecord = new NodeRecordStore(database, writer);
    }

    void append(int first, int last) {
      for (int number = first; number <= last; number++) {
        journal.write(List.of(new JournalStore.Append(REPLICA, number, Contents.random(200, number)))).join();
      }
    }

    /** The content has a table of its own, and the records have two. */
    void saveSnapshot(long sequenceNr) throws IOException {
      try (RecordDatabase spilled = records.create()) {
        spill(spilled, 0, 400);
        records.folders().delete(((SnapshotFolder) spilled.checkpoint()).path());
        spill(spilled, 200, 600);
        SnapshotContent content = new SnapshotContent() {
          @Override
          public void writeTo(OutputStream out) throws IOException {
            out.write(Contents.random(ContentWriter.CHUNK_BYTES + 1, 1));
          }

          @Override
          public Optional<SnapshotFiles> files() throws IOException {
            return Optional.of(spilled.checkpoint());
          }
        };
        snapshots.save(new SnapshotStore.Save(REPLICA, sequenceNr, 0, Optional.of(new byte[1]), content, Optional.empty()), 0).join();
      }
    }

    private static void spill(RecordDatabase spilled, int first, int end) throws IOException {
      for (int number = first; number < end; number++) {
        byte[] key = ("record " + number).getBytes(UTF_8);
        spilled.write(List.of(new RecordDatabase.Change(key, Optional.of(Contents.random(50, number + end)))));
      }
    }

    /** The hash of each thing that the node has stored. */
    Map<String, Integer> readAll() throws IOException {
      Map<String, Integer> answers = new TreeMap<>();
      journal.replay(REPLICA, 1, Long.MAX_VALUE, Long.MAX_VALUE,
          event -> answers.put("event " + (answers.size() + 1), Arrays.hashCode(event)));
      answers.put("level", directory.level());
      answers.put("creator's level", directory.creatorLevel());
      nodeRecord.read().ifPresent(bytes -> answers.put("node", Arrays.hashCode(bytes)));
      Optional<StoredContent> snapshot = snapshots.find(REPLICA, 30);
      if (snapshot.isPresent()) {
        answers.put("content", Arrays.hashCode(Contents.read(snapshot.get(), 0)));
        readRecords(snapshot.get().files().orElseThrow(), answers);
      }
      return answers;
    }

    private static void readRecords(SnapshotFiles files, Map<String, Integer> answers) throws IOException {
      try (RecordDatabase spilled = files.open(); RecordDatabase.Reader reader = spilled.read(new byte[0], new byte[] {-1})) {
        for (reader.seek(new byte[0]); reader.key() != null; reader.next()) {
          answers.put(new String(reader.key(), UTF_8), Arrays.deepHashCode(new byte[][] {reader.value(), spilled.get(reader.key())}));
        }
      }
    }

    @Override
    public void close() {
      records.close();
      database.close();
      directory.close();
    }
  }
}
