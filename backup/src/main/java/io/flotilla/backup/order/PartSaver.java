package io.flotilla.backup.order;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupWriter;
import io.flotilla.cluster.node.PartRefusal;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Reads one part of one backup on a node. One page is read at a time. A result fails with a {@link PartRefusal} unless it
 * succeeds.
 */
public interface PartSaver {
  /** Some lines of the file. */
  interface Page {
    void writeTo(BackupWriter file) throws IOException;
  }

  /** For messages, such as "the keys". */
  String subject();

  /** Fixes the moment. A part whose moment is not in the header may wait with that until its first page. */
  default CompletionStage<?> begin() {
    return completedFuture(null);
  }

  /** Adds what a reader must know before the lines. */
  default BackupHeader describe(BackupHeader header) {
    return header;
  }

  /** Empty after the last page. */
  CompletionStage<Optional<Page>> nextPage();

  /** Keeps the moment readable. It is called for each page of the parts that come earlier in the file. */
  default void renew() {}

  /**
   * Frees what the service keeps for the backup. It may be called from any thread, also after a failed {@link #begin}.
   *
   * @return completed once the part lets another backup begin
   */
  default CompletionStage<?> end() {
    return completedFuture(null);
  }
}
