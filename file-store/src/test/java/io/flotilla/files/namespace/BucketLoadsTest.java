package io.flotilla.files.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.files.rules.Traits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A bucket whose restore has stopped. */
class BucketLoadsTest {
  private static final UUID BACKUP = new UUID(0, 1);
  private static final String COPY = "copy";
  private static final ObjectName FIRST = new ObjectName(COPY, "k00000");
  private static final NamespaceCommand PUT =
      new NamespaceCommand.Put(FIRST, NamespaceDriver.content("tag"), new TreeMap<>(), Condition.NONE);
  private static final NamespaceQuery LIST = new NamespaceQuery.ListObjects(new Listing(COPY, "", "", "", 10));

  private final NamespaceDriver namespace = new NamespaceDriver();

  @Test
  void itStaysClosedUntilItIsResumed() {
    namespace.execute(load(0, 1, false));

    namespace.pass(Duration.ofDays(3));

    namespace.expectRefusal(Refusal.BUCKET_STATE, PUT);
    for (NamespaceQuery read : List.of(LIST, new NamespaceQuery.GetObject(FIRST))) {
      assertThat(NamespaceDriver.refusalIn(namespace.ask(read))).contains(Refusal.BUCKET_STATE);
    }
    assertThat(namespace.execute(load(1, 2, true))).isEqualTo(new NamespaceReply.LoadState(2, true, List.of()));
    assertThat(namespace.listAll(new Listing(COPY, "", "", "", 10))).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2_500})
  void itCanBeDeletedWithAllItsVersions(int versions) {
    namespace.execute(load(0, versions, false));

    assertThat(namespace.execute(new NamespaceCommand.DeleteBucket(COPY))).isEqualTo(new NamespaceReply.Done());

    namespace.restart();
    assertThat(NamespaceDriver.refusalIn(namespace.execute(load(versions, versions + 1, true)))).as("a late load").isPresent();
    namespace.pass(Duration.ofSeconds(1));
    NamespaceReply.Summary summary = (NamespaceReply.Summary) namespace.ask(new NamespaceQuery.Summarize());
    assertThat(List.of(summary.buckets(), summary.objects())).containsExactly(1L, 0L);
    assertThat(namespace.execute(load(0, 1, true))).isEqualTo(new NamespaceReply.LoadState(1, true, List.of()));
    namespace.expectRefusal(Refusal.BUCKET_NOT_EMPTY, new NamespaceCommand.DeleteBucket(COPY));
  }

  @Test
  void aLogOfLevelSevenKeepsItsEffect() {
    namespace.useLevel(7);
    namespace.execute(load(0, 1, false));
    namespace.expectRefusal(Refusal.BUCKET_STATE, new NamespaceCommand.DeleteBucket(COPY));

    namespace.pass(Duration.ofDays(2));

    assertThat(NamespaceDriver.refusalIn(namespace.execute(PUT))).isEmpty();
  }

  @Test
  void inALogOfLevelSevenALateLoadCreatesItsBucket() {
    namespace.useLevel(7);

    namespace.execute(load(1, 2, true));

    assertThat(((NamespaceReply.Summary) namespace.ask(new NamespaceQuery.Summarize())).buckets()).isEqualTo(2);
  }

  private static NamespaceCommand load(int from, int to, boolean isLast) {
    return new NamespaceCommand.LoadVersions(BACKUP, new SavedRecord.SavedBucket(COPY, "b", 0, List.of()), from,
        IntStream.range(from, to).mapToObj(BucketLoadsTest::version).toList(), isLast, 1, 10);
  }

  private static SavedRecord.SavedVersion version(int number) {
    ObjectInfo info = new ObjectInfo(1, 0, 0, "", Optional.empty(), new TreeMap<>());
    return new SavedRecord.SavedVersion("k%05d".formatted(number),
        new Version.StoredVersion(new StoredObject(info, List.of(), 0), false, Traits.NONE, List.of(), 0), Optional.empty());
  }
}
