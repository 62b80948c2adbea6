package io.flotilla.simulation.scenario.table;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.kv.Decimal;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.table.Mutated;
import io.flotilla.kv.table.Row;
import io.flotilla.kv.table.Table;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Clients with different clocks count in the same rows. Each mutation adds 1 to two columns, either by increments, or by
 * setting the numbers that the client has read and checks.
 */
final class Counters {
  static final String TABLE = "counters";
  private static final List<String> ROWS = List.of("a", "b", "c");
  private static final String FIRST = "n:first";
  private static final String SECOND = "n:second";

  private final TableStory story;
  /** The acknowledged sums of each row. */
  private final Map<String, NavigableSet<Long>> sums = new TreeMap<>();

  Counters(TableStory story) {
    this.story = story;
    ROWS.forEach(row -> sums.put(row, new TreeSet<>(List.of(0L))));
    story.result(() -> story.tables.create(TABLE, Map.of("n", Family.keeping(2))));
  }

  /** Returns one step of a new client. */
  Runnable newClient() {
    long offsetMillis = story.random.nextInt(-60_000, 60_000);
    Table table = story.tablesWith(() -> story.world.node(TableStory.DOOR).clock().millis() + offsetMillis).table(TABLE);
    return () -> {
      String row = ROWS.get(story.random.nextInt(ROWS.size()));
      if (story.random.nextBoolean()) {
        increment(table, row);
      } else {
        compareAndSet(table, row);
      }
    };
  }

  private void increment(Table table, String row) {
    long before = sums.get(row).last();
    Mutated mutated =
        story.mutateOnce(table, row, Mutation.of(Mutation.increment(FIRST, 1), Mutation.increment(SECOND, 1))).join();
    require(mutated.number(0) == mutated.number(1), "Atomic rows", "the increments of %s give %s", row, mutated);
    onCounted(row, before, mutated.number(0));
  }

  private void compareAndSet(Table table, String row) {
    long number = read(table, row);
    byte[] next = Decimal.format(number + 1);
    Mutation.ColumnCheck unchanged = number == 0 ? Mutation.absent(SECOND) : Mutation.valueIs(SECOND, Decimal.format(number));
    Mutation mutation = Mutation.when(unchanged).then(Mutation.set(FIRST, next), Mutation.set(SECOND, next));
    if (story.mutateOnce(table, row, mutation).join().checksHeld()) {
      onCounted(row, number, number + 1);
    }
  }

  private void onCounted(String row, long before, long sum) {
    require(sum > before && sums.get(row).add(sum), "Once only", "%s gets the sum %d after %s", row, sum, sums.get(row));
  }

  private long read(Table table, String row) {
    long acknowledged = sums.get(row).last();
    Optional<Row> found = story.result(() -> table.read(row));
    long number = numberOf(found, FIRST);
    require(number == numberOf(found, SECOND), "Atomic rows", "the columns of %s differ at %d", row, number);
    require(number >= acknowledged, "Linearizability", "%s shows %d after the sum %d", row, number, acknowledged);
    return number;
  }

  private static long numberOf(Optional<Row> row, String column) {
    return row.flatMap(found -> found.newest(column)).map(cell -> Long.parseLong(cell.text())).orElse(0L);
  }

  /** Call it when all clients have ended. */
  void checkAll() {
    sums.forEach((row, acknowledged) -> {
      long number = read(story.tables.table(TABLE), row);
      require(number == acknowledged.size() - 1, "Once only", "%s has %d after the sums %s", row, number, acknowledged);
    });
  }
}
