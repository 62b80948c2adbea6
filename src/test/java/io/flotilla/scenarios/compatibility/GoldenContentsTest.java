package io.flotilla.scenarios.compatibility;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.host.StoredNode;
import io.flotilla.codec.MalformedException;
import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.SavedHistory;
import io.flotilla.persistence.rocksdb.StoppedDatabase;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.actor.RaftLogEvent;
import io.flotilla.raft.actor.ReplicaSpec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.serialization.SerializationExtension;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks where a {@link GoldenFolder} has its records. The answers cannot show that. For example, a node would count its
 * quotas again if the folder had no meters. The stored bytes are searched as text, because each case is stored with its name.
 */
@Tag("verify")
class GoldenContentsTest {
  /** Only decodes the stored events. */
  private static ActorSystem system;

  @TempDir
  private Path folder;

  @BeforeAll
  static void start() {
    system = ActorSystem.create("golden", ConfigFactory.defaultReference());
  }

  @AfterAll
  static void stop() {
    system.terminate();
  }

  @ParameterizedTest
  @CsvSource({
      "6, meta, etcd://full-early/; s3://full-early; tables/web/; gone/; bash words.sh; s3://jobs/total.sh",
      "6, g1, MetersPart; full-early0; a full quota has refused",
      "6, g3, MetersPart",
      "6, g4, MetersPart; tables/web0",
      "6, files_1, MetersItem",
      "6, flotilla-etcd_1, MetersPart",
      "6, zk_1, 'countHardLimit=3; count=3,bytes=20'",
      "7, meta, given-early",
      "7, zk_1, SubtreePart; /moved-early; SessionIdFloor"})
  void theSnapshotHasTheRecordsOfItsLevel(int level, String group, String texts) throws Exception {
    try (StoppedDatabase database = open(unpack(level))) {
      assertThat(texts.split("; ")).allMatch(snapshotOf(database, group)::contains);
    }
  }

  @ParameterizedTest
  @CsvSource({
      "6, meta, etcd://full-late/; s3://full-late; tables/counts/",
      "6, meta, IgnoredFiles; mapper; combiner; reducer; s3://jobs/total.sh; map-only; task-timeout; bad-record-attempts",
      "6, g1, ChangeMeters; TrackRanges; CountRecords; full-late0; a full quota has refused",
      "6, g2, ChangeMeters; TrackRanges; CountRecords",
      "6, g4, ChangeMeters; TrackRanges; CountRecords; tables/counts0",
      "6, files_1, ChangeMeters; TrackRanges; CountRecords",
      "6, flotilla-etcd_1, ChangeMeters; TrackRanges; CountRecords",
      "6, zk_1, WriteWithinQuotas; countHardLimit=3; /late-limited/refused",
      "7, meta, given-late",
      "7, files_1, WithinQuota",
      "7, zk_1, OpenAt; /moved-early/child; BeginSubtreeImport; /moved-late"})
  void theLogAfterTheSnapshotHasTheCommandsOfItsLevel(int level, String group, String texts) throws Exception {
    try (StoppedDatabase database = open(unpack(level))) {
      assertThat(texts.split("; ")).allMatch(logOf(database, group)::contains);
    }
  }

  @ParameterizedTest
  @MethodSource("io.flotilla.scenarios.compatibility.Levels#releasedFromSix")
  void recoveryNeedsAnEntryInABlobFile(int level) throws Exception {
    String key = GoldenFolder.BLOB_KEY;
    try (StoppedDatabase intact = open(unpack(level))) {
      assertThat(intact.damage()).isEmpty();
      assertThat(snapshotOf(intact, "g3")).doesNotContain(key);
      assertThat(logOf(intact, "g3")).contains(key);
    }
    for (Path file : GoldenFolder.blobFilesIn(folder)) {
      Files.writeString(file, Files.readString(file, ISO_8859_1).replace(key, "?".repeat(key.length())), ISO_8859_1);
    }
    try (StoppedDatabase damaged = open(folder)) {
      assertThatThrownBy(() -> logOf(damaged, "g3")).isInstanceOf(CorruptedDataException.class).hasMessageContaining(".blob");
    }
  }

  @ParameterizedTest
  @MethodSource("io.flotilla.scenarios.compatibility.Levels#releasedFromSeven")
  void aLogBeginsInTheDatabaseAndContinuesInSegments(int level) throws Exception {
    String segments = GoldenSegment.allIn(unpack(level)).stream().map(GoldenSegment::frames).collect(joining());
    assertThat(segments).contains(GoldenFolder.SEGMENT_KEY).doesNotContain(GoldenFolder.BLOB_KEY);
    try (StoppedDatabase database = open(folder)) {
      assertThat(logOf(database, "g3")).containsSubsequence(GoldenFolder.BLOB_KEY, GoldenFolder.SEGMENT_KEY);
    }
  }

  /** The segment was open at the kill. So only the salt tells a start where its frames end. */
  @ParameterizedTest
  @MethodSource("io.flotilla.scenarios.compatibility.Levels#releasedFromSeven")
  void theFramesOfAnEarlierUseFollowTheLastWrites(int level) throws Exception {
    assertThat(GoldenSegment.allIn(unpack(level))).filteredOn(segment -> segment.frames().contains(GoldenFolder.SEGMENT_KEY))
        .isNotEmpty().allMatch(segment -> segment.rest().contains("filler"));
  }

  private Path unpack(int level) throws IOException {
    return Zips.unpack(Levels.file(level, GoldenFolder.DATA), folder);
  }

  private static StoppedDatabase open(Path data) {
    return StoppedDatabase.open(data, SerializationExtension.get(system));
  }

  private static String snapshotOf(StoppedDatabase database, String group) throws IOException, MalformedException {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    historyOf(database, group).snapshot().orElseThrow().content().writeTo(content);
    return content.toString(ISO_8859_1);
  }

  private static String logOf(StoppedDatabase database, String group) throws MalformedException {
    ByteArrayOutputStream payloads = new ByteArrayOutputStream();
    historyOf(database, group).forEachEvent(event -> {
      if (event instanceof RaftLogEvent.Appended appended) {
        for (LogEntry entry : appended.entries()) {
          if (entry instanceof LogEntry.Command command) {
            payloads.writeBytes(command.payload());
          }
        }
      }
    });
    return payloads.toString(ISO_8859_1);
  }

  private static SavedHistory historyOf(StoppedDatabase database, String group) throws MalformedException {
    StoredNode.Replica replica = StoredNode.decode("n1", database.nodeRecord().orElseThrow()).replicas().stream()
        .filter(stored -> stored.groupId().equals(group)).findFirst().orElseThrow();
    return database.historyOf(ReplicaSpec.persistenceId(group, replica.peer()));
  }
}
