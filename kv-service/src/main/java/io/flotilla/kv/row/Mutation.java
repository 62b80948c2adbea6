package io.flotilla.kv.row;

import io.flotilla.codec.Since;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An atomic change of one row. If all checks hold, it applies {@code steps}, and if not, {@code otherwise}. Each step
 * sees the effects of the earlier ones. A column is written as {@code FAMILY:QUALIFIER}. Do not change the arrays.
 *
 * <pre>{@code
 * Mutation.when(Mutation.valueIs("page:state", fresh))
 *     .then(Mutation.set("page:html", html), Mutation.increment("stats:hits", 1))
 * }</pre>
 */
@Since(2)
public record Mutation(List<ColumnCheck> checks, List<RowStep> steps, Optional<List<RowStep>> otherwise) {
  public Mutation {
    checks = List.copyOf(checks);
    steps = List.copyOf(steps);
    otherwise = otherwise.map(List::copyOf);
    int count = checks.size() + steps.size() + otherwise.map(List::size).orElse(0);
    TableNames.require(count >= 1 && count <= TableLimits.MAX_STEPS,
        "a mutation must have 1 to %d checks and steps, not %d", TableLimits.MAX_STEPS, count);
  }

  /** A mutation without checks. */
  public static Mutation of(RowStep... steps) {
    return of(List.of(steps));
  }

  public static Mutation of(List<? extends RowStep> steps) {
    return new Mutation(List.of(), List.copyOf(steps), Optional.empty());
  }

  public static Mutation when(ColumnCheck... checks) {
    return new Mutation(List.of(checks), List.of(), Optional.empty());
  }

  public Mutation then(RowStep... ifAllHold) {
    return new Mutation(checks, List.of(ifAllHold), otherwise);
  }

  public Mutation orElse(RowStep... ifOneFails) {
    return new Mutation(checks, steps, Optional.of(List.of(ifOneFails)));
  }

  public List<RowStep> bothBranches() {
    return otherwise.isEmpty() ? steps : Stream.concat(steps.stream(), otherwise.get().stream()).toList();
  }

  // Checks

  /** Holds if the column's newest version has this value. */
  public static ColumnCheck valueIs(String column, byte[] value) {
    return new ColumnEquals(column, value);
  }

  public static ColumnCheck absent(String column) {
    return new ColumnExists(column, false);
  }

  public static ColumnCheck present(String column) {
    return new ColumnExists(column, true);
  }

  // Steps

  /** Adds the newest version. Its timestamp is the time of day, or the newest timestamp plus one if that is later. */
  public static RowStep set(String column, byte[] value) {
    return new SetCell(column, Optional.empty(), value);
  }

  /** Adds a version with this timestamp in microseconds, or replaces the version that has it. */
  public static RowStep set(String column, long timestamp, byte[] value) {
    return new SetCell(column, Optional.of(timestamp), value);
  }

  /** Adds to a decimal number of 64 bits, and sets the sum. An absent column counts as 0. */
  public static RowStep increment(String column, long by) {
    return new IncrementCell(column, by);
  }

  /** Deletes all versions of a column. */
  public static RowStep delete(String column) {
    return delete(column, 0, TableNames.NO_END);
  }

  /** Deletes the versions with timestamps from {@code from} to before {@code to}. */
  public static RowStep delete(String column, long from, long to) {
    return new DeleteCells(column, from, to);
  }

  public static RowStep deleteFamily(String family) {
    return new DeleteFamily(family);
  }

  public static RowStep deleteRow() {
    return new DeleteRow();
  }

  /** A check of a column's newest version. Later versions of Flotilla may add cases. */
  public sealed interface ColumnCheck {
    String column();
  }

  @Since(2)
  public record ColumnEquals(String column, byte[] value) implements ColumnCheck {
    public ColumnEquals {
      TableNames.checkColumn(column);
    }
  }

  @Since(2)
  public record ColumnExists(String column, boolean exists) implements ColumnCheck {
    public ColumnExists {
      TableNames.checkColumn(column);
    }
  }

  /** One change. Later versions of Flotilla may add cases. */
  public sealed interface RowStep {}

  @Since(2)
  public record SetCell(String column, Optional<Long> timestamp, byte[] value) implements RowStep {
    public SetCell {
      TableNames.checkColumn(column);
      timestamp.ifPresent(TableNames::checkTimestamp);
    }
  }

  @Since(2)
  public record IncrementCell(String column, long by) implements RowStep {
    public IncrementCell {
      TableNames.checkColumn(column);
    }
  }

  @Since(2)
  public record DeleteCells(String column, long from, long to) implements RowStep {
    public DeleteCells {
      TableNames.checkColumn(column);
      TableNames.checkTimes(from, to);
    }
  }

  @Since(2)
  public record DeleteFamily(String family) implements RowStep {
    public DeleteFamily {
      TableNames.checkFamily(family);
    }
  }

  @Since(2)
  public record DeleteRow() implements RowStep {}
}
