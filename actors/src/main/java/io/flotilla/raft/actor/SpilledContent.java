package io.flotilla.raft.actor;

import io.flotilla.persistence.SnapshotContent;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.raft.machine.Spilling;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/** The snapshot of a state machine with records on disk. The spill runs when the snapshot store asks for the files. */
public record SpilledContent(SnapshotContent content, Spilling.Spill spill) implements SnapshotContent {
  @Override
  public void writeTo(OutputStream out) throws IOException {
    content.writeTo(out);
  }

  @Override
  public Optional<SnapshotFiles> files() throws IOException {
    return Optional.of(spill.write());
  }
}
