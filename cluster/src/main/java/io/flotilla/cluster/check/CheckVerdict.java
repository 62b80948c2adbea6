package io.flotilla.cluster.check;

import io.flotilla.codec.Since;
import java.util.List;
import java.util.Locale;

/**
 * What a consistency check has found.
 *
 * @param index where in the group's log the replicas were compared; 0 if they were not
 * @param minority the nodes whose replicas differ from a majority of the voters. Empty if no majority agrees
 * @param text for the operator: one printable line, without the group's id
 */
@Since(5)
public record CheckVerdict(Outcome outcome, long index, List<String> minority, String text) {
  public enum Outcome {
    EQUAL, DIFFERENT,

    /** Not all replicas could be compared. */
    FAILED;

    /** The name in JSON and in metrics. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public CheckVerdict {
    minority = List.copyOf(minority);
  }

  static CheckVerdict failed(String text) {
    return new CheckVerdict(Outcome.FAILED, 0, List.of(), text);
  }

  CheckVerdict withNote(String note) {
    return new CheckVerdict(outcome, index, minority, text + "; " + note);
  }
}
