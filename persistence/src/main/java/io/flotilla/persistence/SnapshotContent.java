package io.flotilla.persistence;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/**
 * The content of a snapshot as a stream, so that a large state need not fit into one array.
 *
 * <p>The content must not change after this object was created, even if the original state does. Every call writes the same bytes. Thread-safe,
 * because the snapshot store calls it from its own thread.
 */
public interface SnapshotContent {
  /**
   * Writes the whole content.
   *
   * @param out not closed by this method
   * @throws IOException an exception of {@code out}. The snapshot is then not saved
   */
  void writeTo(OutputStream out) throws IOException;

  /**
   * The files that belong to this content, if its replica keeps records on disk. The snapshot store calls this once, before
   * {@link #writeTo}, and takes the files over. The call may block while they are written.
   */
  default Optional<SnapshotFiles> files() throws IOException {
    return Optional.empty();
  }
}
