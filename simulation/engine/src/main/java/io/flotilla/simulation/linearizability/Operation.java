package io.flotilla.simulation.linearizability;

/**
 * One call, as its client saw it. All times come from the same clock. Their unit does not matter.
 *
 * @param returned when the client received the outcome; not before {@code invoked}
 */
public record Operation(int client, String key, Call call, Outcome outcome, long invoked, long returned) {
  public Operation {
    if (returned < invoked) {
      throw new IllegalArgumentException("an operation must return after its invocation: invoked %d, returned %d".formatted(invoked, returned));
    }
  }

  @Override
  public String toString() {
    return "%12d .. %12s  client %-2d  %s %s -> %s".formatted(invoked, outcome instanceof Outcome.Unknown ? "?" : returned, client,
        key, call, outcome);
  }
}
