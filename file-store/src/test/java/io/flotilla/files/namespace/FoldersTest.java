package io.flotilla.files.namespace;

import static io.flotilla.files.namespace.NamespaceDriver.name;
import static io.flotilla.files.namespace.NamespaceDriver.putOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Renames and snapshots. */
class FoldersTest {
  private final NamespaceDriver namespace = new NamespaceDriver();

  private static NamespaceCommand rename(String source, String target) {
    return new NamespaceCommand.Rename(name(source), Condition.NONE, name(target), Condition.NONE, Optional.empty());
  }

  private static NamespaceCommand snapshot(String source, String target, long maxTableBytes) {
    return new NamespaceCommand.BeginSnapshot(new FolderName("b", source), name(target),
        new NamespaceCommand.SnapshotLimits(2, maxTableBytes, Duration.ofMinutes(1)), Optional.empty());
  }

  private List<String> keys() {
    return namespace.listAll(new Listing("b", "", "", "", 1_000));
  }

  private NamespaceReply finish(NamespaceReply begun) {
    namespace.pass(Duration.ZERO);
    return begun instanceof NamespaceReply.SnapshotState state ? namespace.ask(new NamespaceQuery.GetSnapshot(state.id())) : begun;
  }

  @Test
  void randomRenamesAndSnapshotsEqualThoseOfASortedSet() {
    Random random = new Random(1);
    long emptyBytes = namespace.sizeBytes();
    long chunk = namespace.open();
    NavigableSet<String> model = new TreeSet<>();
    for (int step = 0; step < 400; step++) {
      String key = folder(random) + (random.nextBoolean() ? "" : "x");
      namespace.put(key, new Piece(chunk, 20 * step, 1));
      model.add(key);
      moveOrCopy(model, folder(random), folder(random), random.nextBoolean());
      while (model.size() > 12) {
        namespace.delete(random.nextBoolean() ? model.removeFirst() : model.removeLast());
      }
      assertThat(keys()).isEqualTo(List.copyOf(model));
    }
    model.forEach(namespace::delete);
    namespace.pass(NamespaceDriver.AFTER_HOLD);
    assertThat(namespace.sizeBytes()).as("no folder or piece is left").isEqualTo(emptyBytes);
  }

  private void moveOrCopy(Set<String> model, String source, String target, boolean moves) {
    List<String> chosen = model.stream().filter(key -> key.startsWith(source)).toList();
    boolean isFree = model.stream().noneMatch(key -> key.startsWith(target));
    boolean works = !chosen.isEmpty() && isFree && !(moves && target.startsWith(source));
    NamespaceReply reply = finish(namespace.execute(moves ? rename(source, target) : snapshot(source, target, Long.MAX_VALUE)));
    assertThat(NamespaceDriver.refusalIn(reply).isEmpty()).as("%s to %s: %s", source, target, reply).isEqualTo(works);
    if (works) {
      model.removeIf(key -> moves && key.startsWith(source));
      chosen.forEach(key -> model.add(target + key.substring(source.length())));
    }
  }

  private static String folder(Random random) {
    return random.ints(random.nextInt(1, 4), 0, 3).mapToObj(List.of("/", "a/", "b/")::get).collect(Collectors.joining());
  }

  @Test
  void noKeyGrowsBeyondTheLimit() {
    namespace.put("a/" + "x".repeat(1_020));
    namespace.execute(rename("a/", "b/a/"));

    namespace.expectRefusal(Refusal.KEY_TOO_LONG, rename("b/", "bb/"));
    namespace.expectRefusal(Refusal.INVALID_TARGET, rename("b/", "c"));
    assertThat(NamespaceDriver.refusalIn(finish(namespace.execute(snapshot("b/", "bb/", Long.MAX_VALUE))))).contains(Refusal.KEY_TOO_LONG);
    assertThat(keys()).singleElement().asString().hasSize(1_024);
  }

  @Test
  void aSnapshotFreezesItsBucketAndAppearsWhole() {
    List.of("1", "2", "3").forEach(namespace::put);
    namespace.execute(snapshot("", "copy/", Long.MAX_VALUE));
    namespace.restart();

    namespace.expectRefusal(Refusal.FROZEN, putOf("4", Condition.NONE));
    namespace.expectRefusal(Refusal.FROZEN, rename("3", "0"));
    assertThat(keys()).hasSize(3);
    assertThat(namespace.applyAlarm()).isTrue();
    namespace.execute(rename("3", "1"));
    assertThat(keys()).containsExactly("1", "2", "copy/1", "copy/2", "copy/3");
  }

  @Test
  void aSnapshotThatDoesNotFitIsUndone() {
    IntStream.range(0, 100).forEach(number -> namespace.put("a/" + number));
    long bytes = namespace.sizeBytes();

    assertThat(NamespaceDriver.refusalIn(finish(namespace.execute(snapshot("a/", "b/", bytes * 3 / 2))))).contains(Refusal.FULL);

    namespace.pass(NamespaceDriver.AFTER_HOLD);
    assertThat(namespace.sizeBytes()).isEqualTo(bytes);
    assertThat(namespace.execute(putOf("b/1", Condition.NONE))).isInstanceOf(NamespaceReply.Written.class);
  }
}
