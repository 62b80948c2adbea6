package io.flotilla.soak.check;

import io.flotilla.simulation.linearizability.LinearizabilityChecker;
import io.flotilla.simulation.linearizability.Operation;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.simulation.linearizability.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** All calls on the keys of one service. Any thread may add to it. */
public final class History {
  private final String subject;
  private final List<Operation> operations = new ArrayList<>();
  private long lastWriteNanos;

  /** @param subject what the service stores, as a plural noun */
  public History(String subject) {
    this.subject = subject;
  }

  public synchronized void add(Operation operation) {
    operations.add(operation);
    if (operation.outcome() instanceof Outcome.Written) {
      lastWriteNanos = Math.max(lastWriteNanos, operation.invoked());
    }
  }

  /** Whether a write has succeeded that began after this time. A service that refuses each condition would still be linearizable. */
  public synchronized boolean hasWriteAfter(long timeNanos) {
    return lastWriteNanos > timeNanos;
  }

  public synchronized List<Operation> operations() {
    return operations.stream().sorted(Comparator.comparingLong(Operation::invoked)).toList();
  }

  public Finding finding() {
    String rule = subject + " are linearizable";
    List<Operation> all = operations();
    long written = all.stream().filter(operation -> operation.outcome() instanceof Outcome.Written).count();
    long answered = all.stream().filter(operation -> operation.outcome() instanceof Outcome.Answered).count();
    String counts = String.format(Locale.ROOT, "%,d answered calls with %,d writes, and %,d other calls", answered, written, all.size() - answered);
    return switch (LinearizabilityChecker.decide(all)) {
      case Verdict.Linearizable _ -> written == 0 ? Finding.undecided(rule, counts) : Finding.passed(rule, counts);
      case Verdict.NotLinearizable(var violation) -> Finding.failed(rule, violation.toString());
      case Verdict.Undecided(var keys) -> Finding.undecided(rule, "too many possible orders for " + keys);
    };
  }
}
