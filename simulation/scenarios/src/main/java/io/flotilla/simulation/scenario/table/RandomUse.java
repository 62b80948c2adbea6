package io.flotilla.simulation.scenario.table;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.Decimal;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.row.RowFilter;
import io.flotilla.kv.table.Mutated;
import io.flotilla.kv.table.RowScan;
import io.flotilla.kv.table.Table;
import io.flotilla.kv.table.Tables;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** One client uses a table at random, with a clock that jumps both ways. Each result must be that of the model. */
final class RandomUse {
  static final String TABLE = "odd";
  private static final String LAW = "Map of maps";
  /** Prefixes of each other, the characters around the braces, and a pair that UTF-16 orders differently. */
  private static final List<String> ROWS =
      List.of("a", "ab", "a\u0002", "a{", "a|", "a|0", "a|1", "a}", "a}f:x", "a~", "{", "}", "b/c", "\uFFFD", "\uD83D\uDE00");
  private static final List<String> COLUMNS = List.of("f:", "f:x", "f:x}", "f-:x", "g:x", "g:\u0001}");
  private static final List<String> PATTERNS = List.of("f:x", "f:*", "f:x*", "f*", "g:*", "*");

  private final TableStory story;
  private final RandomGenerator random;
  private final Map<String, Family> families = new TreeMap<>();
  private final ModelTable model = new ModelTable(families, () -> this.nowMillis);
  private final Tables tables;
  private final Table table;
  private long nowMillis = 1_000_000;

  RandomUse(TableStory story) {
    this.story = story;
    random = story.world.newRandom();
    tables = story.tablesWith(() -> nowMillis);
    table = tables.table(TABLE);
    changeRules();
    story.moveRowsFrom(TABLE, anyOf(ROWS), "g2");
  }

  void step() {
    nowMillis += random.nextInt(-1_000, 1_500);
    int choice = random.nextInt(40);
    if (choice == 0) {
      changeRules();
    } else if (choice == 1) {
      story.result(() -> tables.sweep(TABLE));
      model.sweep();
    } else if (choice < 12) {
      scan();
    } else {
      mutate();
    }
  }

  void checkAll() {
    compare(RowScan.all(), _ -> true, RowFilter.NEWEST.withVersions(9));
  }

  private void changeRules() {
    Stream.of("f", "f-").forEach(name -> families.put(name, Family.keeping(1 + random.nextInt(3))));
    families.put("g", Family.keeping(3).withMaxAge(Duration.ofSeconds(1 + random.nextInt(9))));
    story.result(() -> tables.create(TABLE, families));
  }

  private void mutate() {
    String row = anyOf(ROWS);
    Mutation mutation = new Mutation(several(random.nextInt(4) / 2, this::anyCheck),
        several(1 + random.nextInt(4), this::anyStep),
        random.nextBoolean() ? Optional.empty() : Optional.of(several(random.nextInt(2), this::anyStep)));
    CompletableFuture<Mutated> result = story.mutateOnce(table, row, mutation);
    boolean isRefused = TableStory.refusalOf(result).filter(KvReply.Invalid.class::isInstance).isPresent();
    Optional<Mutated> found = isRefused ? Optional.empty() : Optional.of(result.join());
    Optional<Mutated> expected = model.mutate(row, mutation);
    require(found.equals(expected), LAW, "a mutation of '%s' gives %s instead of %s", row, found, expected);
  }

  private Mutation.ColumnCheck anyCheck() {
    return random.nextBoolean() ? Mutation.valueIs(anyOf(COLUMNS), anyValue())
        : new Mutation.ColumnExists(anyOf(COLUMNS), random.nextBoolean());
  }

  private Mutation.RowStep anyStep() {
    String column = anyOf(COLUMNS);
    long timestamp = anyTimestamp();
    return switch (random.nextInt(20)) {
      case 0 -> random.nextBoolean() ? Mutation.deleteRow() : Mutation.deleteFamily("f");
      case 1 -> Mutation.delete(column);
      case 2, 3 -> Mutation.delete(column, timestamp, timestamp + 3_000_000);
      case 4, 5, 6, 7 -> Mutation.increment(column, random.nextInt(-1, 2));
      case 8, 9, 10, 11, 12 -> Mutation.set(column, timestamp, anyValue());
      default -> Mutation.set(column, anyValue());
    };
  }

  private void scan() {
    String one = anyOf(ROWS);
    String other = anyOf(ROWS);
    switch (random.nextInt(4)) {
      case 0 -> compare(RowScan.row(one), one::equals, anyFilter());
      case 1 -> compare(RowScan.prefix(one), row -> row.startsWith(one), anyFilter());
      case 2 -> compare(RowScan.all().withStart(one).withEnd(other),
          row -> KeyRange.ORDER.compare(row, one) >= 0 && KeyRange.ORDER.compare(row, other) < 0, anyFilter());
      default -> compare(RowScan.all(), _ -> true, anyFilter());
    }
  }

  private RowFilter anyFilter() {
    RowFilter filter = RowFilter.NEWEST.withVersions(1 + random.nextInt(4))
        .withColumns(several(random.nextInt(3), () -> anyOf(PATTERNS)).toArray(String[]::new));
    return switch (random.nextInt(5)) {
      case 0 -> filter.withFrom(anyTimestamp());
      case 1 -> filter.withTo(anyTimestamp());
      case 2 -> filter.where(anyOf(COLUMNS), anyValue());
      default -> filter;
    };
  }

  private void compare(RowScan scan, Predicate<String> isInRange, RowFilter filter) {
    List<String> found = TableStory.describe(story.scan(table, scan.withFilter(filter).withLimit(1 + random.nextInt(8))));
    List<String> expected = model.read(isInRange, filter);
    require(found.equals(expected), LAW, "a scan gives %s instead of %s", found, expected);
  }

  /** Whole seconds, so that some are equal. */
  private long anyTimestamp() {
    return (nowMillis / 1_000 + random.nextInt(-5, 3)) * 1_000_000;
  }

  private byte[] anyValue() {
    return Decimal.format(random.nextInt(3));
  }

  private <T> T anyOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static <T> List<T> several(int count, Supplier<T> next) {
    return Stream.generate(next).limit(count).toList();
  }
}
