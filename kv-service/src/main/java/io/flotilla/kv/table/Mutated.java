package io.flotilla.kv.table;

import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The outcome of a mutation.
 *
 * @param results one for each step of the branch that the checks have selected
 * @param failedCheck the index of the first check that did not hold. Present only if the mutation had no second
 *     branch, and so has changed nothing
 */
public record Mutated(boolean checksHeld, List<Result> results, OptionalInt failedCheck) {
  /**
   * The result of one step.
   *
   * @param timestamp of the version that a set or an increment has written
   * @param number the sum of an increment
   * @param deleted whether a deletion has found a cell
   */
  public record Result(OptionalLong timestamp, OptionalLong number, boolean deleted) {}

  public Mutated {
    results = List.copyOf(results);
  }

  /** The sum of the increment at this index. Throws a {@link java.util.NoSuchElementException} for another step. */
  public long number(int step) {
    return results.get(step).number().orElseThrow();
  }
}
