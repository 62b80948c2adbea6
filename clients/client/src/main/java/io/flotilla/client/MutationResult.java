package io.flotilla.client;

import java.util.List;

/** What a {@link Mutation} has done. Immutable. */
public final class MutationResult {
  private final boolean checksHeld;
  private final List<RowResult> results;

  MutationResult(boolean checksHeld, List<RowResult> results) {
    this.checksHeld = checksHeld;
    this.results = results;
  }

  /** False if the operations of {@link Mutation#orElse} were applied. */
  public boolean checksHeld() {
    return checksHeld;
  }

  /** One result for each operation that was applied, in order. */
  public List<RowResult> results() {
    return results;
  }
}
