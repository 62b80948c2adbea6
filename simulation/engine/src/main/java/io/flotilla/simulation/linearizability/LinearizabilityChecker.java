package io.flotilla.simulation.linearizability;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks histories against {@link Register}, key by key. Uses the search of Wing and Gong ("Testing and verifying concurrent objects", 1993)
 * with Lowe's cache of visited states ("Testing for linearizability", 2017), like Porcupine.
 */
public final class LinearizabilityChecker {
  private LinearizabilityChecker() {}

  /** Finds the first key, in order, whose operations cannot be linearized. A violation counts more than any undecided key. */
  public static Verdict decide(List<Operation> history) {
    List<String> undecided = new ArrayList<>();
    for (List<Operation> operations : byKey(history).values()) {
      switch (new Search(relevant(operations)).run()) {
        case Search.Result.OrderFound _ -> { }
        case Search.Result.TooManyOrders _ -> undecided.add(operations.getFirst().key());
        case Search.Result.NoOrder(long time) -> {
          return new Verdict.NotLinearizable(violationAt(time, operations));
        }
      }
    }
    return undecided.isEmpty() ? new Verdict.Linearizable() : new Verdict.Undecided(undecided);
  }

  /** The violation that {@link #decide} finds. Empty if the history is linearizable, and also if it is undecided. */
  public static Optional<Violation> check(List<Operation> history) {
    return decide(history) instanceof Verdict.NotLinearizable(var violation) ? Optional.of(violation) : Optional.empty();
  }

  private static Violation violationAt(long time, List<Operation> operations) {
    List<Operation> until = operations.stream().filter(operation -> operation.invoked() <= time).toList();
    return new Violation(operations.getFirst().key(), until, new Search(relevant(operations)).deadEndAt(time));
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
