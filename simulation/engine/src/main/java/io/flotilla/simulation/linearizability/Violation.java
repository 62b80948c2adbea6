package io.flotilla.simulation.linearizability;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A history of one key that is not linearizable.
 *
 * @param operations the operations that were invoked before the first answer without an explanation; later ones do not matter
 * @param deadEnd how far the search got
 */
public record Violation(String key, List<Operation> operations, Search.DeadEnd deadEnd) {
  private static final int MOST_LINES = 40;

  @Override
  public String toString() {
    return """
        key "%s" is not linearizable. Its history until time %d (%d operations):
        %s
        All earlier answers fit this order of operations:
        %s
        It leads to %s. None of these operations can be next:
        %s""".formatted(key, deadEnd.time(), operations.size(), lines(operations), lines(deadEnd.order()), deadEnd.register(),
        lines(deadEnd.stuck()));
  }

  private static String lines(List<Operation> operations) {
    int skipped = Math.max(0, operations.size() - MOST_LINES);
    return (skipped == 0 ? "" : "  (%d before)%n".formatted(skipped))
        + operations.stream().skip(skipped).map(operation -> "  " + operation).collect(Collectors.joining("\n"));
  }
}
