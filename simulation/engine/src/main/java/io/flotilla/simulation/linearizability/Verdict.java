package io.flotilla.simulation.linearizability;

import java.util.List;

/** What the checker has found out about a history. */
public sealed interface Verdict {
  /** The operations of each key have a valid order. */
  record Linearizable() implements Verdict {}

  /** The operations of a key have no valid order. */
  record NotLinearizable(Violation violation) implements Verdict {}

  /**
   * No violation was found, but one may be hidden. Use fewer operations with an unknown outcome, or spread them over more keys.
   *
   * @param keys the keys whose operations have too many orders to try them all
   */
  record Undecided(List<String> keys) implements Verdict {
    public Undecided {
      keys = List.copyOf(keys);
    }
  }
}
