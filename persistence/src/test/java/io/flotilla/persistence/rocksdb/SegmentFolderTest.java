package io.flotilla.persistence.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.segment.SegmentLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.pekko.persistence.JournalProtocol.WriteMessageFailure;
import org.apache.pekko.serialization.SerializationExtension;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Segments in a real data folder, with a real database below them. */
class SegmentFolderTest {
  private static final int EVENT_BYTES = 10_000;

  @TempDir
  private Path root;
  private Path data;
  private TestSystem system;
  private JournalClient journal;
  private RocksPersistence persistence;

  @BeforeEach
  void start() {
    data = root.resolve("data");
    system = TestSystem.start(data, "flotilla.persistence.segment-size = 64 KiB");
    journal = new JournalClient(system);
    persistence = RocksPersistence.get(system.system());
  }

  @AfterEach
  void stop() {
    system.close();
  }

  private void useSegments() {
    persistence.follow(() -> TieredJournal.LEVEL);
  }

  private void write(String id, long first, long last) {
    for (long number = first; number <= last; number++) {
      journal.write(JournalClient.atomically(JournalClient.event(id, number, Contents.random(EVENT_BYTES, number))));
    }
  }

  private List<Object> salvage(Path folder, String id, boolean isDamaged) {
    List<Object> events = new ArrayList<>();
    try (StoppedDatabase stopped = StoppedDatabase.open(folder, SerializationExtension.get(system.system()))) {
      assertThat(stopped.damage().isPresent()).isEqualTo(isDamaged);
      stopped.historyOf(id).forEachEvent(events::add);
    }
    return events;
  }

  @Test
  void aDamagedSegmentStopsTheStartAndTheSalvageReadsTheRest() throws IOException {
    write("a", 1, 2);
    useSegments();
    write("a", 3, 20);
    write("b", 1, 20);
    Path copy = Folders.crashImage(data, root.resolve("copy"));
    Path second = copy.resolve("journal/00000002.segment");
    Folders.change(second, bytes -> Folders.flip(bytes, EVENT_BYTES + 1000));
    Map<String, Long> before = Folders.contents(copy);

    assertThatThrownBy(() -> JournalFiles.open(new PersistenceSettings(copy, true, 1 << 20, 0), 64 << 10, true))
        .isInstanceOf(CorruptedDataException.class).hasMessageContaining(second.toString());
    assertThat(salvage(copy, "a", true)).hasSize(2 + 6 + 1);
    assertThat(salvage(copy, "b", true)).hasSize(20);
    assertThat(Folders.contents(copy)).isEqualTo(before);
  }

  @Test
  void aQuarantinedCopyStaysWholeWhileTheFilesAreReused() throws IOException {
    Files.writeString(data.resolve("FORMAT"), "");
    write("a", 1, 2);
    useSegments();
    write("a", 3, 20);

    Path copy = persistence.quarantine().copy(Instant.EPOCH);
    Map<String, Long> before = Folders.contents(copy);
    for (long round = 1; round <= 3; round++) {
      journal.deleteUpTo("a", 20 * round);
      persistence.events().tidy(SegmentLog.Aim.SPEED, () -> Long.MAX_VALUE).join();
      write("a", 20 * round + 1, 20 * round + 20);
    }

    assertThat(Folders.contents(copy)).isEqualTo(before);
    assertThat(salvage(copy, "a", false)).hasSize(20);
  }

  @Test
  void oldEventsLeaveTheDiskAlthoughNothingNewReachesTheDatabase() {
    write("a", 1, 1000);
    useSegments();
    write("a", 1001, 1001);

    journal.deleteUpTo("a", 1000);

    system.probe().awaitCond(Duration.ofMinutes(1), () -> Folders.sizeBytes(data) < 500 * EVENT_BYTES);
    assertThat(journal.replay("a").events()).hasSize(1);
  }

  @ParameterizedTest(name = "with a mount point: {0}")
  @ValueSource(booleans = {true, false})
  void segmentsWithoutTheirDatabaseStopTheStartUntilItReturns(boolean hasMountPoint) throws IOException {
    useSegments();
    write("a", 1, 20);
    stop();
    Path unmounted = Files.move(data.resolve("rocksdb"), root.resolve("unmounted"));
    if (hasMountPoint) {
      Files.createDirectory(data.resolve("rocksdb"));
    }
    Map<String, Long> before = Folders.contents(data);

    assertThatThrownBy(() -> JournalFiles.open(new PersistenceSettings(data, true, 1 << 20, 0), 64 << 10, true).close())
        .isInstanceOf(CorruptedDataException.class).hasMessageContainingAll(data.resolve("journal").toString(), "mount it");
    assertThat(Folders.contents(data)).isEqualTo(before);

    Files.move(unmounted, data.resolve("rocksdb"), StandardCopyOption.REPLACE_EXISTING);
    start();
    assertThat(journal.replay("a").events()).hasSize(20);
  }

  /** Later segments reuse the files of earlier ones, so the names do not give their order. */
  @Test
  void theSalvageReadsTheSegmentsWithoutTheirList() {
    useSegments();
    write("a", 1, 20);
    write("b", 1, 10);
    journal.deleteUpTo("a", 20);
    persistence.events().tidy(SegmentLog.Aim.SPEED, () -> Long.MAX_VALUE).join();
    write("b", 11, 40);
    stop();
    try (RocksDatabase database = RocksDatabase.open(new PersistenceSettings(data, true, 1 << 20, 0))) {
      database.writeDurably(batch -> batch.put(KeyLayout.segmentList(), new byte[20]));
    }

    assertThat(salvage(data, "b", true)).containsExactlyElementsOf(
        LongStream.rangeClosed(1, 40).mapToObj(number -> Contents.random(EVENT_BYTES, number)).toList());
  }

  @Test
  void theSalvageReadsTheSegmentsThatAnOlderListLacks() throws IOException {
    useSegments();
    write("a", 1, 2);
    Path copy = Folders.crashImage(data, root.resolve("copy"));
    write("a", 3, 20);
    RecordFolders.deleteTree(copy.resolve("journal"));
    Folders.crashImage(data.resolve("journal"), copy.resolve("journal"));

    assertThat(salvage(copy, "a", true)).hasSize(20);
  }

  @ParameterizedTest(name = "in file {0}")
  @ValueSource(ints = {1, 2})
  void theSalvageTakesTheListedSaltIfTheFirstFrameIsDamagedToo(int fileNumber) throws IOException {
    write("c", 1, 30);
    stop();
    start();
    useSegments();
    write("a", 1, 1);
    write("b", 1, 5);
    write("a", 2, 2);
    write("b", 6, 8);
    Path copy = Folders.crashImage(data, root.resolve("copy"));
    Folders.change(copy.resolve("journal/%08d.segment".formatted(fileNumber)), bytes -> Folders.flip(bytes, 0));
    Folders.change(Folders.largest(copy, ".sst"), bytes -> Folders.flip(bytes, bytes.length / 2));

    assertThat(salvage(copy, "b", true)).hasSize(8);
  }

  @Test
  void aQuarantinedCopyIsOnTheDiskOfTheDatabase(@TempDir(factory = OtherDisk.class) Path otherDisk) throws IOException {
    OtherDisk.assumeApart(otherDisk, root);
    stop();
    RecordFolders.deleteTree(data.resolve("rocksdb"));
    Files.createSymbolicLink(data.resolve("rocksdb"), otherDisk);
    start();
    Files.writeString(data.resolve("FORMAT"), "");
    Path table = Files.writeString(Files.createDirectories(otherDisk.resolve("records/snapshots/1")).resolve("1.sst"), "records");
    useSegments();
    write("a", 1, 20);

    Path copy = persistence.quarantine().copy(Instant.EPOCH);

    assertThat(Files.isSameFile(copy.resolve("rocksdb/records/snapshots/1/1.sst"), table)).isTrue();
    assertThat(salvage(copy, "a", false)).hasSize(20);
    stop();
  }

  @Test
  void aSecondWriterOfAnIdFailsAloneAndOtherFilesStay() throws IOException {
    Path notes = Files.writeString(Files.createDirectory(data.resolve("journal")).resolve("1.segment"), "mine");
    useSegments();
    journal.write("a", 1, 3);

    assertThat(journal.write("a", 3, 3).getLast()).isInstanceOf(WriteMessageFailure.class);
    journal.write("a", 4, 4);
    stop();
    start();

    assertThat(journal.replay("a").payloads()).containsExactly("a-1", "a-2", "a-3", "a-4");
    assertThat(notes).hasContent("mine");
  }
}
