package io.flotilla.client;

import java.util.List;

/** What a {@link Batch} has done. Immutable. */
public final class BatchResult {
  private final boolean checksHeld;
  private final List<Result> results;

  BatchResult(boolean checksHeld, List<Result> results) {
    this.checksHeld = checksHeld;
    this.results = results;
  }

  /** False if the operations of {@link Batch#orElse} were applied. */
  public boolean checksHeld() {
    return checksHeld;
  }

  /** One result for each operation that was applied, in order. */
  public List<Result> results() {
    return results;
  }

  @Override
  public String toString() {
    return "BatchResult[" + (checksHeld ? "then " : "else ") + results + "]";
  }
}
