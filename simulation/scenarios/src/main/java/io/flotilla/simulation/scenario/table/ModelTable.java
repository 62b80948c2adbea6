package io.flotilla.simulation.scenario.table;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.row.RowFilter;
import io.flotilla.kv.table.Mutated;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** A table as a plain map of maps: by row, by column, and by timestamp with the newest first. Its values are numbers. */
final class ModelTable {
  private final Map<String, Map<String, NavigableMap<Long, String>>> rows = new TreeMap<>(KeyRange.ORDER);
  private final Map<String, Family> families;
  private final LongSupplier nowMillis;

  /** The caller may change the families. */
  ModelTable(Map<String, Family> families, LongSupplier nowMillis) {
    this.families = families;
    this.nowMillis = nowMillis;
  }

  /** Empty if the mutation is refused. */
  Optional<Mutated> mutate(String row, Mutation mutation) {
    List<Boolean> held = mutation.checks().stream().map(check -> holds(row, check)).toList();
    boolean allHeld = !held.contains(false);
    if (!allHeld && mutation.otherwise().isEmpty()) {
      return Optional.of(new Mutated(false, List.of(), OptionalInt.of(held.indexOf(false))));
    }
    List<Mutation.RowStep> steps = allHeld ? mutation.steps() : mutation.otherwise().get();
    if (steps.stream().anyMatch(this::setsExpiredCell)) {
      return Optional.empty();
    }
    return Optional.of(new Mutated(allHeld, steps.stream().map(step -> apply(row, step)).toList(), OptionalInt.empty()));
  }

  private boolean setsExpiredCell(Mutation.RowStep step) {
    return step instanceof Mutation.SetCell set
        && set.timestamp().filter(given -> given < oldestIn(familyOf(set.column()))).isPresent();
  }

  private boolean holds(String row, Mutation.ColumnCheck check) {
    Optional<String> newest = live(row, check.column()).values().stream().findFirst();
    return switch (check) {
      case Mutation.ColumnEquals equals -> newest.equals(Optional.of(text(equals.value())));
      case Mutation.ColumnExists exists -> newest.isPresent() == exists.exists();
    };
  }

  private Mutated.Result apply(String row, Mutation.RowStep step) {
    return switch (step) {
      case Mutation.SetCell(var column, var timestamp, var value) ->
          new Mutated.Result(OptionalLong.of(set(row, column, timestamp, text(value))), OptionalLong.empty(), false);
      case Mutation.IncrementCell(var column, var by) -> {
        long sum = by + Long.parseLong(live(row, column).values().stream().findFirst().orElse("0"));
        long timestamp = set(row, column, Optional.empty(), Long.toString(sum));
        yield new Mutated.Result(OptionalLong.of(timestamp), OptionalLong.of(sum), false);
      }
      case Mutation.DeleteCells(var column, var from, var to) ->
          deleted(dropGarbage(row, column).keySet().removeIf(timestamp -> timestamp >= from && timestamp < to));
      case Mutation.DeleteFamily(var family) -> delete(row, family + ":");
      case Mutation.DeleteRow _ -> delete(row, "");
    };
  }

  private long set(String row, String column, Optional<Long> given, String value) {
    NavigableMap<Long, String> versions = dropGarbage(row, column);
    long timestamp = given.orElse(Math.max(nowMillis.getAsLong() * 1_000, versions.isEmpty() ? 0 : versions.firstKey() + 1));
    versions.put(timestamp, value);
    dropGarbage(row, column);
    return timestamp;
  }

  private Mutated.Result delete(String row, String prefix) {
    List<String> columns = columnsOf(row).keySet().stream().filter(column -> column.startsWith(prefix)).toList();
    boolean hadCells = columns.stream().anyMatch(column -> !live(row, column).isEmpty());
    columns.forEach(columnsOf(row)::remove);
    return deleted(hadCells);
  }

  private static Mutated.Result deleted(boolean hadCells) {
    return new Mutated.Result(OptionalLong.empty(), OptionalLong.empty(), hadCells);
  }

  void sweep() {
    rows.forEach((row, columns) -> List.copyOf(columns.keySet()).forEach(column -> dropGarbage(row, column)));
  }

  /** The cells in the form of {@link TableStory#describe}. */
  List<String> read(Predicate<String> isInRange, RowFilter filter) {
    List<String> cells = new ArrayList<>();
    rows.forEach((row, columns) -> {
      if (isInRange.test(row) && filter.where().map(where -> holds(row, where)).orElse(true)) {
        columns.keySet().stream().filter(column -> isSelected(column, filter.columns())).forEach(column ->
            live(row, column).subMap(filter.to(), false, filter.from(), true).entrySet().stream().limit(filter.versions())
                .forEach(cell -> cells.add(row + " " + column + " " + cell.getKey() + " " + cell.getValue())));
      }
    });
    return cells;
  }

  private static boolean isSelected(String column, List<String> patterns) {
    return patterns.isEmpty() || patterns.contains(column)
        || patterns.stream().anyMatch(pattern -> pattern.endsWith("*") && column.startsWith(pattern.replace("*", "")));
  }

  private NavigableMap<Long, String> dropGarbage(String row, String column) {
    NavigableMap<Long, String> kept = live(row, column);
    columnsOf(row).put(column, kept);
    return kept;
  }

  private NavigableMap<Long, String> live(String row, String column) {
    Family family = familyOf(column);
    long oldest = oldestIn(family);
    NavigableMap<Long, String> live = new TreeMap<>(Comparator.reverseOrder());
    columnsOf(row).getOrDefault(column, new TreeMap<>()).entrySet().stream().limit(family.versions())
        .filter(cell -> cell.getKey() >= oldest).forEach(cell -> live.put(cell.getKey(), cell.getValue()));
    return live;
  }

  private Family familyOf(String column) {
    return families.get(column.substring(0, column.indexOf(':')));
  }

  private long oldestIn(Family family) {
    return family.maxAge().map(age -> (nowMillis.getAsLong() - age.toMillis()) * 1_000).orElse(0L);
  }

  private Map<String, NavigableMap<Long, String>> columnsOf(String row) {
    return rows.computeIfAbsent(row, _ -> new TreeMap<>(KeyRange.ORDER));
  }

  private static String text(byte[] value) {
    return new String(value, StandardCharsets.UTF_8);
  }
}
