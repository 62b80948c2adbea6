package io.flotilla.simulation.world;

import static io.flotilla.simulation.world.Storage.ID;
import static io.flotilla.simulation.world.Storage.OTHER_ID;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.persistence.StoredContent;
import io.flotilla.persistence.StreamedSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.DeleteSnapshotsSuccess;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.PersistentEnvelope;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.OptionConverters;

/** What replicas expect of the journal, the snapshot store and the spool. The real ones and the simulated ones must both give it. */
@Tag("slow")
@Tag("consensus")
class JournalAndSnapshotsContractTest {
  private static final long ALL = Long.MAX_VALUE;

  @TempDir Path folder;

  @ParameterizedTest
  @EnumSource
  void eventsAreReadByRangeAndDeletedFromTheBeginning(Storage.Kind kind) throws Exception {
    kind.run(folder, storage -> {
      assertThat(replay(storage, ID, 1, ALL, ALL)).containsExactly(0L);
      write(storage, ID, 1, 5);
      write(storage, OTHER_ID, 1, 1);
      deleteUpTo(storage, 2);
      deleteUpTo(storage, 1);
      for (int run = 0; run < 2; run++) {
        assertThat(replay(storage, ID, 1, ALL, ALL)).containsExactly("e3", "e4", "e5", 5L);
        assertThat(replay(storage, ID, 4, 4, ALL)).containsExactly("e4", 5L);
        assertThat(replay(storage, ID, 1, ALL, 2)).containsExactly("e3", "e4", 5L);
        assertThat(replay(storage, ID, 4, 3, ALL)).containsExactly(5L);
        assertThat(replay(storage, OTHER_ID, 1, ALL, ALL)).containsExactly("e1", 1L);
        assertThat(storage.journalArchive.read(ID, 2, 4)).containsExactly("e3", "e4");
        assertThat(storage.journalArchive.read(ID, 6, 9)).isEmpty();
        List<String> numbered = new ArrayList<>();
        storage.journalArchive.forEach(ID, 1, 4, (event, sequenceNr) -> numbered.add(sequenceNr + " " + event));
        assertThat(numbered).containsExactly("3 e3", "4 e4");
        storage.reopen();
      }
    });
  }

  @ParameterizedTest
  @EnumSource
  void theHighestSequenceNumberOutlivesItsEvent(Storage.Kind kind) throws Exception {
    kind.run(folder, storage -> {
      write(storage, ID, 1, 3);
      deleteUpTo(storage, ALL);
      storage.reopen();
      assertThat(replay(storage, ID, 1, ALL, ALL)).containsExactly(3L);
      write(storage, ID, 4, 4);
      assertThat(replay(storage, ID, 1, ALL, ALL)).containsExactly("e4", 4L);
    });
  }

  @ParameterizedTest
  @EnumSource
  void snapshotsAreFoundReplacedAndDeletedByTheirSequenceNumbers(Storage.Kind kind) throws Exception {
    kind.run(folder, storage -> {
      assertThat(headerUpTo(storage, ALL)).isEmpty();
      for (String name : List.of("10 first", "20 replaced", "20 second", "30 third")) {
        StreamedSnapshot snapshot = new StreamedSnapshot(name, out -> out.write(name.getBytes(UTF_8)));
        assertThat(save(storage, Long.parseLong(name.substring(0, 2)), snapshot)).isInstanceOf(SaveSnapshotSuccess.class);
      }
      assertThat(storage.askSnapshotStore(new SnapshotProtocol.DeleteSnapshots(ID, SnapshotSelectionCriteria.create(19, ALL))))
          .isInstanceOf(DeleteSnapshotsSuccess.class);
      for (int run = 0; run < 2; run++) {
        assertThat(headerUpTo(storage, ALL)).contains("30 third");
        assertThat(headerUpTo(storage, 29)).contains("20 second");
        assertThat(headerUpTo(storage, 19)).isEmpty();
        assertThat(storage.snapshotArchive.find(ID, 10)).isEmpty();
        assertThat(storage.snapshotArchive.find(OTHER_ID, 20)).isEmpty();
        StoredContent content = storage.snapshotArchive.find(ID, 20).orElseThrow();
        assertThat(content.sizeBytes()).isEqualTo(9);
        assertThat(content.files()).isEmpty();
        assertThat(List.of(textOf(content, 3), textOf(content, 9))).containsExactly("second", "");
        storage.reopen();
      }
    });
  }

  @ParameterizedTest
  @EnumSource
  void aSnapshotWhoseContentFailsIsNotSaved(Storage.Kind kind) throws Exception {
    kind.run(folder, storage -> {
      assertThat(save(storage, 1, new StreamedSnapshot("header", _ -> {
        throw new IOException("the content fails");
      }))).isInstanceOf(SaveSnapshotFailure.class);
      assertThat(headerUpTo(storage, ALL)).isEmpty();
    });
  }

  @ParameterizedTest
  @EnumSource
  void theNodesRecordIsTheLatestOne(Storage.Kind kind) throws Exception {
    kind.run(folder, storage -> {
      assertThat(storage.nodeRecord.read()).isEmpty();
      byte[] content = {1};
      storage.nodeRecord.write(new byte[] {7, 7});
      storage.nodeRecord.write(content);
      content[0] = 2;
      storage.reopen();
      assertThat(storage.nodeRecord.read().orElseThrow()).containsExactly(1);
    });
  }

  @ParameterizedTest
  @EnumSource
  void aChunkInTheSpoolReplacesAllLaterOnesAndLeavesNoGap(Storage.Kind kind) throws Exception {
    kind.run(folder, storage -> {
      assertThat(storage.spool.write(0, "abc".getBytes(UTF_8))).isEqualTo(3);
      assertThat(storage.spool.write(3, "def".getBytes(UTF_8))).isEqualTo(6);
      assertThat(storage.spool.write(2, "X".getBytes(UTF_8))).isEqualTo(3);
      assertThatThrownBy(() -> storage.spool.write(4, new byte[1])).isInstanceOf(IOException.class);
      assertThat(textOf(storage.spool.content(), 1)).isEqualTo("bX");
      storage.reopen();
      assertThat(storage.spool.write(0, "z".getBytes(UTF_8))).isEqualTo(1);
      assertThat(textOf(storage.spool.content(), 0)).isEqualTo("z");
      storage.spool.clear();
      assertThatThrownBy(() -> storage.spool.write(1, new byte[1])).isInstanceOf(IOException.class);
    });
  }

  private static void write(Storage storage, String id, long first, long last) throws InterruptedException {
    for (long number = first; number <= last; number++) {
      List<PersistentEnvelope> writes =
          List.of(AtomicWrite.apply(PersistentRepr.apply("e" + number, number, id, "", false, ActorRef.noSender(), "writer")));
      storage.askJournal(replyTo -> new JournalProtocol.WriteMessages(CollectionConverters.asScala(writes).toSeq(), replyTo, 1));
      assertThat(storage.nextReply()).isInstanceOf(JournalProtocol.WriteMessageSuccess.class);
    }
  }

  private static void deleteUpTo(Storage storage, long sequenceNr) throws InterruptedException {
    assertThat(storage.askJournal(replyTo -> new JournalProtocol.DeleteMessagesTo(ID, sequenceNr, replyTo)))
        .isInstanceOf(DeleteMessagesSuccess.class);
  }

  /** The events, and then the highest sequence number. */
  private static List<Object> replay(Storage storage, String id, long from, long to, long max) throws InterruptedException {
    List<Object> found = new ArrayList<>();
    Object reply = storage.askJournal(replyTo -> new JournalProtocol.ReplayMessages(from, to, max, id, replyTo));
    while (reply instanceof JournalProtocol.ReplayedMessage replayed) {
      found.add(replayed.persistent().payload());
      reply = storage.nextReply();
    }
    found.add(((JournalProtocol.RecoverySuccess) reply).highestSequenceNr());
    return found;
  }

  static Object save(Storage storage, long sequenceNr, StreamedSnapshot snapshot) throws InterruptedException {
    return storage.askSnapshotStore(new SnapshotProtocol.SaveSnapshot(new SnapshotMetadata(ID, sequenceNr, 0), snapshot));
  }

  private static Optional<Object> headerUpTo(Storage storage, long sequenceNr) throws InterruptedException {
    Object reply = storage.askSnapshotStore(new SnapshotProtocol.LoadSnapshot(ID, SnapshotSelectionCriteria.latest(), sequenceNr));
    Optional<SelectedSnapshot> loaded = OptionConverters.toJava(((SnapshotProtocol.LoadSnapshotResult) reply).snapshot());
    return loaded.map(selected -> ((StreamedSnapshot) selected.snapshot()).header());
  }

  private static String textOf(StoredContent content, long offset) throws IOException {
    try (InputStream in = content.open(offset)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
