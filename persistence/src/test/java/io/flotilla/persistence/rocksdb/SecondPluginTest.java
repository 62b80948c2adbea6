package io.flotilla.persistence.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.persistence.DeleteMessagesFailure;
import org.apache.pekko.persistence.DeleteSnapshotFailure;
import org.apache.pekko.persistence.DeleteSnapshotsFailure;
import org.apache.pekko.persistence.JournalProtocol.WriteMessagesFailed;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An application may configure each plugin more than once, under ids of its own. */
class SecondPluginTest {
  @TempDir
  private static Path folder;
  private static TestSystem system;

  @BeforeAll
  static void start() {
    system = TestSystem.start(folder.resolve("first"), "other = \"%s\"".formatted(folder.resolve("other")), """
        events = ${flotilla.persistence.journal} { directory = ${other} }
        states = ${flotilla.persistence.snapshot-store} { directory = ${other} }
        copy = ${flotilla.persistence} { directory = ${other} }
        same = ${flotilla.persistence.journal} { directory = ${flotilla.persistence.directory}/../first }
        shop { directory = ${other}, journal = ${flotilla.persistence.journal} }
        latest = ${flotilla.persistence.snapshot-store} { keep-snapshots = 1 }
        """);
  }

  @AfterAll
  static void stop() {
    system.close();
  }

  @ParameterizedTest
  @CsvSource({"events, events.directory", "copy.journal, copy.directory"})
  void aJournalWithAnotherDirectoryRefusesEachRequest(String id, String setting) {
    JournalClient first = new JournalClient(system);
    JournalClient second = new JournalClient(system, id);
    first.write(id, 1, 1);

    assertThat(second.write(id, 1, 2).getFirst()).isInstanceOf(WriteMessagesFailed.class);
    assertThat(second.deleteUpTo(id, 1)).isInstanceOf(DeleteMessagesFailure.class);
    assertThat(second.replay(id).failure()).hasMessageContainingAll(setting, folder.resolve("first").toString());
    assertThat(first.replay(id).payloads()).containsExactly("a-1");
    assertThat(folder.resolve("other")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({"states, states.directory", "copy.snapshot-store, copy.directory"})
  void aSnapshotStoreWithAnotherDirectoryRefusesEachRequest(String id, String setting) {
    SnapshotClient first = new SnapshotClient(system);
    SnapshotClient second = new SnapshotClient(system, id);
    first.save(id, 1, "first");

    assertThat(second.save(id, 1, "second")).isInstanceOf(SaveSnapshotFailure.class);
    assertThat(second.delete(new SnapshotMetadata(id, 1, 0))).isInstanceOf(DeleteSnapshotFailure.class);
    assertThat(second.delete(id, SnapshotSelectionCriteria.latest())).isInstanceOf(DeleteSnapshotsFailure.class);
    assertThat(second.loadFailure(id)).hasMessageContaining(setting);
    assertThat(first.load(id).orElseThrow().snapshot()).isEqualTo("first");
  }

  @Test
  void aJournalWithoutAnotherDirectoryHasTheEventsOfTheSharedDatabase() {
    new JournalClient(system).write("shared", 1, 1);
    for (String id : List.of("same", "shop.journal")) {
      assertThat(new JournalClient(system, id).replay("shared").payloads()).containsExactly("a-1");
    }
  }

  @Test
  void aSnapshotStoreKeepsItsOwnNumberOfSnapshots() {
    SnapshotClient latest = new SnapshotClient(system, "latest");
    latest.save("kept", 1, "old");
    latest.save("kept", 2, "new");

    assertThat(latest.load("kept").orElseThrow().snapshot()).isEqualTo("new");
    assertThat(latest.load("kept", SnapshotSelectionCriteria.create(1, Long.MAX_VALUE))).isEmpty();
  }
}
