package io.flotilla.simulation.linearizability;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Checks histories against {@link Register}, key by key. Uses the search of Wing and Gong ("Testing and verifying concurrent objects", 1993)
 * with Lowe's cache of visited states ("Testing for linearizability", 2017), like Porcupine.
 */
public final class LinearizabilityChecker {
  private LinearizabilityChecker() {}

  /** Finds the first key, in order, whose operations cannot be linearized. Empty if the history is linearizable. */
  public static Optional<Violation> check(List<Operation> history) {
    return byKey(history).values().stream().map(LinearizabilityChecker::checkOneKey).flatMap(Optional::stream).findFirst();
  }

  private static Optional<Violation> checkOneKey(List<Operation> operations) {
    List<Operation> relevant = relevant(operations);
    OptionalLong time = new Search(relevant).run();
    if (time.isEmpty()) {
      return Optional.empty();
    }
    List<Operation> until = operations.stream().filter(operation -> operation.invoked() <= time.getAsLong()).toList();
    return Optional.of(new Violation(operations.getFirst().key(), until, new Search(relevant).deadEndAt(time.getAsLong())));
  }

  private static Map<String, List<Operation>> byKey(List<Operation> history) {
    Map<String, List<Operation>> byKey = new TreeMap<>();
    for (Operation operation : history) {
      byKey.computeIfAbsent(operation.key(), _ -> new ArrayList<>()).add(operation);
    }
    return byKey;
  }

  /** Leaves out operations that cannot affect the result: those that were certainly not applied, and reads without an answer. */
  private static List<Operation> relevant(List<Operation> operations) {
    return operations.stream().filter(operation -> !(operation.outcome() instanceof Outcome.NotApplied)
        && !(operation.call() instanceof Call.Get && operation.outcome() instanceof Outcome.Unknown)).toList();
  }
}
