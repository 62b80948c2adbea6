package io.flotilla.files.namespace;

import static io.flotilla.files.namespace.NamespaceDriver.content;
import static io.flotilla.files.namespace.NamespaceDriver.name;
import static io.flotilla.files.namespace.NamespaceDriver.refusalIn;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Old logs are replayed, so a command keeps the effect of its level. Each test has the levels before and from a change. */
class OldNamespaceLogsTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final NamespaceDriver namespace = new NamespaceDriver();

  @ParameterizedTest
  @CsvSource({"2, 0", "3, 1"})
  void fromLevel3OnAnObjectKeepsItsParts(int level, int keptParts) {
    namespace.useLevel(level);
    long chunk = namespace.open();
    long upload = beginUpload("a");
    namespace.execute(new NamespaceCommand.PutPart(name("a"), upload, 1, content("e", new Piece(chunk, 0, 10))));
    namespace.execute(new NamespaceCommand.CompleteUpload(name("a"), upload, List.of(new NamespaceCommand.PartTag(1, "e")), "e-1",
        Condition.NONE, new NamespaceCommand.UploadLimits(5, 100, 10, HOUR)));

    var found = (NamespaceReply.FoundVersion) namespace.ask(new NamespaceQuery.GetVersion(name("a"), Optional.empty(), 0, 10));
    assertThat(found.parts().range()).hasSize(keptParts);
  }

  @ParameterizedTest
  @CsvSource({"2, 0", "3, 1"})
  void fromLevel3OnACommandEndsAtMost2000Uploads(int level, long left) {
    namespace.useLevel(level);
    IntStream.range(0, 2_001).forEach(i -> beginUpload("key" + i));

    namespace.execute(new NamespaceCommand.DeleteBucket("b"));

    assertThat(((NamespaceReply.Summary) namespace.ask(new NamespaceQuery.Summarize())).uploads()).isEqualTo(left);
  }

  @Test
  void fromLevel3OnTheCopyOfASnapshotAlsoStoresItsDate() {
    assertThat(stateAfterASnapshot(2)).hasSizeLessThan(stateAfterASnapshot(3).length);
  }

  @Test
  void fromLevel3OnTheSizeCountsTheMemoryOfTheRecords() {
    namespace.put("a");
    namespace.useLevel(2);
    long countedBytes = namespace.sizeBytes();
    namespace.useLevel(3);

    assertThat(namespace.sizeBytes()).isGreaterThan(countedBytes);
  }

  @ParameterizedTest
  @CsvSource({"2, false, UNAVAILABLE", "3, true, NEEDS_UPGRADE"})
  void fromLevel3OnRecordsMaySpillAndAnUnknownCommandHasItsOwnRefusal(int level, boolean maySpill, Refusal ofUnknown) {
    NamespaceMachine machine = new NamespaceMachine();
    machine.useLevel(level);

    assertThat(machine.spilling().orElseThrow().usage().maySpill()).isEqualTo(maySpill);
    byte[] reply = machine.commandCheck().refusalOf(new byte[] {1}).orElseThrow();
    assertThat(refusalIn(NamespaceReply.CODEC.decodeTrusted(reply))).contains(ofUnknown);
  }

  @ParameterizedTest
  @CsvSource({"6, true", "7, false"})
  void fromLevel7OnARetryProlongsItsOutcome(int level, boolean deletesAgain) {
    namespace.useLevel(level);
    deleteBucket(1, Duration.ofMinutes(5));
    deleteBucket(3, HOUR);
    namespace.execute(new NamespaceCommand.CreateBucket("b", 10));
    namespace.pass(HOUR.minusSeconds(1));

    deleteBucket(2, HOUR);

    assertThat(refusalIn(namespace.ask(new NamespaceQuery.GetBucket("b"))).isPresent()).isEqualTo(deletesAgain);
  }

  private static byte[] stateAfterASnapshot(int level) {
    NamespaceDriver namespace = new NamespaceDriver();
    namespace.useLevel(level);
    namespace.put("a/1");
    namespace.execute(new NamespaceCommand.BeginSnapshot(new FolderName("b", "a/"), name("copy/"),
        new NamespaceCommand.SnapshotLimits(10, Long.MAX_VALUE, HOUR), Optional.empty()));
    namespace.pass(Duration.ZERO);
    assertThat(namespace.listAll(new Listing("b", "", "", "", 10))).containsExactly("a/1", "copy/1");
    return namespace.snapshot();
  }

  private long beginUpload(String key) {
    return ((NamespaceReply.UploadInfo) namespace.execute(new NamespaceCommand.CreateUpload(name(key), new TreeMap<>(), HOUR))).id();
  }

  private void deleteBucket(int attempt, Duration retention) {
    namespace.execute(new NamespaceCommand.Attempted(new Attempt(new UUID(0, 1), attempt),
        Optional.of(new NamespaceCommand.Retention(retention, 2)), new NamespaceCommand.DeleteBucket("b")));
  }
}
