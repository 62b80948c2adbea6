package io.flotilla.simulation.scenario.files;

import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.StoreException;
import java.util.function.Supplier;

/** How a {@link Call} has ended. */
sealed interface Answer {
  Answer UNKNOWN = new Refused(Refusal.OUTCOME_UNKNOWN);

  record Returned(String value) implements Answer {}

  record Refused(Refusal refusal) implements Answer {}

  static Answer of(Supplier<String> call) {
    try {
      return new Returned(call.get());
    } catch (StoreException refused) {
      return new Refused(refused.refusal());
    }
  }
}
