package io.flotilla.persistence.rocksdb;

import static io.flotilla.persistence.rocksdb.JournalClient.atomically;
import static io.flotilla.persistence.rocksdb.JournalClient.event;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.persistence.StoredContent;
import io.flotilla.persistence.StreamedSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.pekko.persistence.JournalProtocol.WriteMessageRejected;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.journal.Tagged;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import scala.Option;

/** The features of the plugins that only applications use, and no node. */
class ApplicationFeaturesTest {
  @TempDir Path folder;

  @Test
  void aWriteWithATaggedEventIsRejected() {
    try (TestSystem system = TestSystem.start(folder)) {
      JournalClient journal = new JournalClient(system);
      List<Object> answers = journal.write(atomically(event("a", 1, new Tagged("without tags", Set.of()))),
          atomically(event("a", 2, "plain"), event("a", 3, new Tagged("event", Set.of("red")))));
      assertThat(answers.getLast()).isInstanceOfSatisfying(WriteMessageRejected.class,
          rejected -> assertThat(rejected.cause()).hasMessageContaining("[red]"));
      assertThat(journal.replay("a").payloads()).containsExactly("without tags");
    }
  }

  @Test
  void theMetadataOfASnapshotLastsAsLongAsTheSnapshot() {
    try (TestSystem system = TestSystem.start(folder)) {
      SnapshotClient snapshots = new SnapshotClient(system);
      snapshots.save(new SnapshotMetadata("a", 1, 0, Option.apply("version vector")), "first");
      assertThat(snapshots.load("a").orElseThrow().metadata().metadata()).isEqualTo(Option.apply("version vector"));
      snapshots.save("a", 1, "second");
      assertThat(snapshots.load("a").orElseThrow().metadata().metadata()).isEqualTo(Option.empty());
    }
  }

  @Test
  void theRestOfAStreamedSnapshotIsAvailableAndComesInOneRead() throws IOException {
    try (TestSystem system = TestSystem.start(folder)) {
      SnapshotClient snapshots = new SnapshotClient(system);
      snapshots.save("a", 1, new StreamedSnapshot("header", out -> out.write(new byte[3_000_000])));
      StreamedSnapshot loaded = (StreamedSnapshot) snapshots.load("a").orElseThrow().snapshot();
      try (InputStream in = ((StoredContent) loaded.content()).open(7)) {
        in.skipNBytes(2);
        assertThat(in.read()).isZero();
        assertThat(in.available()).isEqualTo(2_999_990);
        assertThat(in.read(new byte[3_000_000])).isEqualTo(2_999_990);
        assertThat(in.available()).isZero();
        assertThat(in.read(new byte[1])).isEqualTo(-1);
      }
    }
  }

  @Test
  void onlyTheConfiguredNumberOfSnapshotsIsKept() {
    try (TestSystem system = TestSystem.start(folder, "flotilla.persistence.snapshot-store.keep-snapshots = 2")) {
      SnapshotClient snapshots = new SnapshotClient(system);
      for (int sequenceNr = 1; sequenceNr <= 4; sequenceNr++) {
        snapshots.save("a", sequenceNr, "state " + sequenceNr);
      }
      assertThat(snapshots.load("a", SnapshotSelectionCriteria.create(3, Long.MAX_VALUE)).orElseThrow().snapshot())
          .isEqualTo("state 3");
      assertThat(snapshots.load("a", SnapshotSelectionCriteria.create(2, Long.MAX_VALUE))).isEmpty();
    }
  }
}
