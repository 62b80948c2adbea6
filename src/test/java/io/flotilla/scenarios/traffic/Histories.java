package io.flotilla.scenarios.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.simulation.linearizability.LinearizabilityChecker;
import io.flotilla.simulation.linearizability.Operation;
import io.flotilla.simulation.linearizability.Verdict;
import java.util.Collection;
import java.util.List;

/** Checks what the clients of real nodes have seen. */
public final class Histories {
  private Histories() {}

  /** An undecided history fails too, because it proves nothing. Its test must then make fewer calls, or use more keys. */
  public static void assertLinearizable(Collection<Operation> history) {
    assertThat(LinearizabilityChecker.decide(List.copyOf(history))).isEqualTo(new Verdict.Linearizable());
  }
}
