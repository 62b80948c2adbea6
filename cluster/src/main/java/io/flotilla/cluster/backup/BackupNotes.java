package io.flotilla.cluster.backup;

import io.flotilla.cluster.node.BackupPart;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The section of {@code meta} about backups. Commands are of the same type, and are merged into the state. So a late or
 * repeated one does no harm.
 *
 * @param lastBackupMillis the time of the newest complete backup that a command has verified and stored
 * @param isRestored whether a restore has ended, which opens the nodes that await one
 */
@Since(BackupPart.LEVEL)
public record BackupNotes(Optional<Long> lastBackupMillis, boolean isRestored) {
  static final RecordCodec<BackupNotes> CODEC = RecordCodec.of(BackupNotes.class);
  static final BackupNotes NONE = new BackupNotes(Optional.empty(), false);

  BackupNotes with(BackupNotes news) {
    return new BackupNotes(Stream.concat(lastBackupMillis.stream(), news.lastBackupMillis.stream()).max(Long::compare),
        isRestored || news.isRestored);
  }
}
