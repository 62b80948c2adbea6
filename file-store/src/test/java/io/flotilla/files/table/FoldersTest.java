package io.flotilla.files.table;

import static io.flotilla.files.table.TableDriver.name;
import static io.flotilla.files.table.TableDriver.putOf;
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
  private final TableDriver table = new TableDriver();

  private static TableCommand rename(String source, String target) {
    return new TableCommand.Rename(name(source), Condition.NONE, name(target), Condition.NONE, Optional.empty());
  }

  private static TableCommand snapshot(String source, String target, long maxTableBytes) {
    return new TableCommand.BeginSnapshot(new FolderName("b", source), name(target),
        new TableCommand.SnapshotLimits(2, maxTableBytes, Duration.ofMinutes(1)), Optional.empty());
  }

  private List<String> keys() {
    return table.listAll(new Listing("b", "", "", "", 1_000));
  }

  private TableReply finish(TableReply begun) {
    table.pass(Duration.ZERO);
    return begun instanceof TableReply.SnapshotState state ? table.ask(new TableQuery.GetSnapshot(state.id())) : begun;
  }

  @Test
  void randomRenamesAndSnapshotsEqualThoseOfASortedSet() {
    Random random = new Random(1);
    long emptyBytes = table.sizeBytes();
    long chunk = table.open();
    NavigableSet<String> model = new TreeSet<>();
    for (int step = 0; step < 400; step++) {
      String key = folder(random) + (random.nextBoolean() ? "" : "x");
      table.put(key, new Piece(chunk, 20 * step, 1));
      model.add(key);
      moveOrCopy(model, folder(random), folder(random), random.nextBoolean());
      while (model.size() > 12) {
        table.delete(random.nextBoolean() ? model.removeFirst() : model.removeLast());
      }
      assertThat(keys()).isEqualTo(List.copyOf(model));
    }
    model.forEach(table::delete);
    table.pass(TableDriver.AFTER_HOLD);
    assertThat(table.sizeBytes()).as("no folder or piece is left").isEqualTo(emptyBytes);
  }

  private void moveOrCopy(Set<String> model, String source, String target, boolean moves) {
    List<String> chosen = model.stream().filter(key -> key.startsWith(source)).toList();
    boolean isFree = model.stream().noneMatch(key -> key.startsWith(target));
    boolean works = !chosen.isEmpty() && isFree && !(moves && target.startsWith(source));
    TableReply reply = finish(table.execute(moves ? rename(source, target) : snapshot(source, target, Long.MAX_VALUE)));
    assertThat(TableDriver.refusalIn(reply).isEmpty()).as("%s to %s: %s", source, target, reply).isEqualTo(works);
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
    table.put("a/" + "x".repeat(1_020));
    table.execute(rename("a/", "b/a/"));

    table.expectRefusal(Refusal.KEY_TOO_LONG, rename("b/", "bb/"));
    table.expectRefusal(Refusal.INVALID_TARGET, rename("b/", "c"));
    assertThat(TableDriver.refusalIn(finish(table.execute(snapshot("b/", "bb/", Long.MAX_VALUE))))).contains(Refusal.KEY_TOO_LONG);
    assertThat(keys()).singleElement().asString().hasSize(1_024);
  }

  @Test
  void aSnapshotFreezesItsBucketAndAppearsWhole() {
    List.of("1", "2", "3").forEach(table::put);
    table.execute(snapshot("", "copy/", Long.MAX_VALUE));
    table.restart();

    table.expectRefusal(Refusal.FROZEN, putOf("4", Condition.NONE));
    table.expectRefusal(Refusal.FROZEN, rename("3", "0"));
    assertThat(keys()).hasSize(3);
    assertThat(table.applyAlarm()).isTrue();
    table.execute(rename("3", "1"));
    assertThat(keys()).containsExactly("1", "2", "copy/1", "copy/2", "copy/3");
  }

  @Test
  void aSnapshotThatDoesNotFitIsUndone() {
    IntStream.range(0, 100).forEach(number -> table.put("a/" + number));
    long bytes = table.sizeBytes();

    assertThat(TableDriver.refusalIn(finish(table.execute(snapshot("a/", "b/", bytes * 3 / 2))))).contains(Refusal.FULL);

    table.pass(TableDriver.AFTER_HOLD);
    assertThat(table.sizeBytes()).isEqualTo(bytes);
    assertThat(table.execute(putOf("b/1", Condition.NONE))).isInstanceOf(TableReply.Written.class);
  }
}
