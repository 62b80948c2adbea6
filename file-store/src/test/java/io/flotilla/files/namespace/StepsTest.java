package io.flotilla.files.namespace;

import static io.flotilla.files.namespace.NamespaceDriver.content;
import static io.flotilla.files.namespace.NamespaceDriver.name;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.DefaultRetention;
import io.flotilla.files.rules.Lifecycle;
import io.flotilla.files.rules.LifecycleRule;
import io.flotilla.files.rules.RetentionPeriod;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Work that grows with the store goes on in steps of the alarm. */
class StepsTest {
  private static final Duration DAY = Duration.ofDays(1);

  private final NamespaceDriver namespace = new NamespaceDriver();

  @Test
  void theUploadsOfADeletedBucketEndInSteps() {
    IntStream.range(0, 4_500).forEach(i -> beginUpload("key" + i));

    namespace.execute(new NamespaceCommand.DeleteBucket("b"));
    namespace.execute(new NamespaceCommand.CreateBucket("b", 10));
    beginUpload("new");
    namespace.restart();

    assertThat(uploadCount()).isEqualTo(2_501);
    assertThat(uploadKeys()).containsExactly("new");
    assertThat(namespace.applyAlarm()).isTrue();
    assertThat(uploadCount()).isEqualTo(501);
    namespace.pass(Duration.ZERO);
    assertThat(uploadCount()).isEqualTo(1);
  }

  @Test
  void aPassTakesStepsAndKeepsTheBytesForReaders() {
    long chunk = namespace.open();
    IntStream.range(0, 5).forEach(i -> namespace.put("logs/" + i, new Piece(chunk, 100 * i, 10)));
    namespace.put("logs", new Piece(chunk, 900, 10));
    namespace.execute(new NamespaceCommand.PutPart(name("logs/part"), beginUpload("logs/part"), 1,
        content("e", new Piece(chunk, 800, 10))));
    beginUpload("other");
    reportDate(DAY.multipliedBy(2).toMillis() - 1);
    namespace.execute(new NamespaceCommand.Configure("b", new Lifecycle(List.of(new LifecycleRule("logs", true,
        LifecycleRule.Selection.of("logs/"), true, Optional.of(new LifecycleRule.AfterDays(1)), Optional.empty(),
        Optional.of(1))), DAY, 2)));

    namespace.pass(Duration.ZERO);
    assertThat(keys()).as("before the midnight after one day").hasSize(6);

    namespace.advance(Duration.ofMillis(1));
    namespace.applyAlarm();
    assertThat(keys()).containsExactly("logs", "logs/2", "logs/3", "logs/4");
    namespace.pass(Duration.ofSeconds(30));
    assertThat(keys()).containsExactly("logs");
    assertThat(uploadKeys()).containsExactly("other");
    assertThat(livePieces(chunk)).hasSize(7);
    namespace.pass(NamespaceDriver.AFTER_HOLD);
    assertThat(livePieces(chunk)).hasSize(1);
  }

  @Test
  void aSnapshotIntoABucketWithLocksWaitsForTheDate() {
    IntStream.range(0, 3).forEach(i -> namespace.put("a/" + i));
    namespace.execute(new NamespaceCommand.CreateLockBucket(new NamespaceCommand.CreateBucket("safe", 10)));
    namespace.execute(new NamespaceCommand.Configure("safe",
        new BucketSetting.ObjectLock(Optional.of(new DefaultRetention(RetentionPeriod.LockMode.COMPLIANCE, 1, 0)))));
    namespace.execute(new NamespaceCommand.BeginSnapshot(new FolderName("b", "a/"), new ObjectName("safe", "a/"),
        new NamespaceCommand.SnapshotLimits(1, Long.MAX_VALUE, DAY), Optional.empty()));

    IntStream.range(0, 5).forEach(_ -> namespace.applyAlarm());
    reportDate(1_000_000);
    namespace.pass(Duration.ZERO);

    var last = (NamespaceReply.FoundVersion) namespace.ask(new NamespaceQuery.GetVersion(new ObjectName("safe", "a/2"),
        Optional.empty()));
    assertThat(last.traits().retention()).map(RetentionPeriod::untilMillis).contains(1_000_000 + DAY.toMillis());
  }

  @Test
  void aRoundGetsOnlyTheChunksThatHaveChanged() {
    long first = namespace.open();
    long second = namespace.open();
    long seen = changesAfter(0).index();
    assertThat(changesAfter(seen).changes()).contains(List.of());

    namespace.put("a", new Piece(first, 0, 10));
    namespace.execute(new NamespaceCommand.Seal(second));
    assertThat(changesAfter(seen).changes().orElseThrow()).containsExactlyInAnyOrder(
        new NamespaceReply.ChangedChunk(first, namespace.chunk(first)), new NamespaceReply.ChangedChunk(second, Optional.empty()));

    namespace.restart();
    namespace.open();
    assertThat(changesAfter(seen).changes()).as("after a restore").isEmpty();
    long later = changesAfter(seen).index();
    IntStream.range(0, 1_001).forEach(_ -> namespace.open());
    assertThat(changesAfter(later).changes()).as("after too many changes").isEmpty();
    assertThat(changesAfter(later + 1).changes().orElseThrow()).hasSize(1_000);
  }

  @Test
  void aRuleKeepsAnUploadBeyondItsLifetime() {
    reportDate(DAY.toMillis());
    List.of("slow/a", "paused/a", "other").forEach(this::beginUpload);
    keepUploads(uploadRule("slow/", true, 30), uploadRule("paused/", false, 30));

    namespace.pass(DAY.multipliedBy(30));
    assertThat(uploadKeys()).containsExactly("slow/a");
    namespace.pass(DAY);
    assertThat(uploadKeys()).isEmpty();
  }

  @Test
  void anUploadOutlivesTheRuleThatHasKeptItByAtMostADay() {
    reportDate(DAY.toMillis());
    beginUpload("slow/a");
    keepUploads(uploadRule("slow/", true, 30));
    namespace.pass(DAY.multipliedBy(2));
    assertThat(uploadKeys()).containsExactly("slow/a");

    keepUploads(uploadRule("other/", true, 30));
    namespace.pass(DAY);

    assertThat(uploadKeys()).isEmpty();
  }

  @Test
  void belowLevel8ARuleKeepsNoUpload() {
    namespace.useLevel(7);
    reportDate(DAY.toMillis());
    beginUpload("slow/a");
    keepUploads(uploadRule("slow/", true, 30));

    namespace.advance(DAY);
    namespace.applyAlarm();

    assertThat(uploadKeys()).isEmpty();
  }

  private static LifecycleRule uploadRule(String prefix, boolean isEnabled, int days) {
    return new LifecycleRule(prefix, isEnabled, LifecycleRule.Selection.of(prefix), true, Optional.empty(), Optional.empty(),
        Optional.of(days));
  }

  private void keepUploads(LifecycleRule... rules) {
    namespace.execute(new NamespaceCommand.Configure("b", new Lifecycle(List.of(rules), DAY, 10)));
  }

  private NamespaceReply.ChangedChunks changesAfter(long index) {
    return (NamespaceReply.ChangedChunks) namespace.ask(new NamespaceQuery.ListChangedChunks(index));
  }

  private void reportDate(long dateMillis) {
    namespace.execute(new NamespaceCommand.ReportClock("n1", dateMillis, List.of()));
  }

  private long beginUpload(String key) {
    return ((NamespaceReply.UploadInfo) namespace.execute(new NamespaceCommand.CreateUpload(name(key), new TreeMap<>(), DAY))).id();
  }

  private long uploadCount() {
    return ((NamespaceReply.Summary) namespace.ask(new NamespaceQuery.Summarize())).uploads();
  }

  private List<String> uploadKeys() {
    var page = (NamespaceReply.UploadPage) namespace.ask(new NamespaceQuery.ListUploads(new Listing("b", "", "", "", 10),
        Optional.empty()));
    return page.uploads().stream().map(NamespaceReply.UploadInfo::key).toList();
  }

  private List<String> keys() {
    return namespace.listAll(new Listing("b", "", "", "", 10));
  }

  private List<Piece> livePieces(long chunk) {
    return ((NamespaceReply.PiecePage) namespace.ask(new NamespaceQuery.ListPieces(chunk, 0))).pieces();
  }
}
