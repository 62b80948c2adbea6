package io.flotilla.kv;

import io.flotilla.codec.Since;
import java.util.List;
import java.util.Optional;

/** A {@link KvRequest.MutateRow} was applied. It has one result for each step of the branch that the checks selected. */
@Since(2)
public record RowMutated(boolean checksHeld, List<StepResult> results) implements KvAnswer {
  /** A set has a timestamp, and an increment also a number. A deletion says whether it has found a cell. */
  @Since(2)
  public record StepResult(Optional<Long> timestamp, Optional<Long> number, boolean deleted) {}

  public RowMutated {
    results = List.copyOf(results);
  }
}
