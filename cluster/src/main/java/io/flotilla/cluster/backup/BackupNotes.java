package io.flotilla.cluster.backup;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.time.Instant;
import java.util.Optional;

/**
 * The section of {@code meta} about backups. Commands are of the same type, and are merged into the state. So a late or
 * repeated one does no harm.
 *
 * @param lastBackupMillis the time of the newest complete backup that a command has verified and stored
 * @param isRestored whether a restore has ended, which opens the nodes that await one
 */
@Since(3)
public record BackupNotes(Optional<Long> lastBackupMillis, boolean isRestored) {
  static final RecordCodec<BackupNotes> CODEC = RecordCodec.of(BackupNotes.class);
  static final BackupNotes NONE = new BackupNotes(Optional.empty(), false);

  /** The notes without a backup from a clock that was far ahead. */
  public BackupNotes asOf(Instant now) {
    return new BackupNotes(lastBackupMillis.filter(millis -> !BackupTimes.isFarAhead(millis, now)), isRestored);
  }

  BackupNotes with(BackupNotes news, int level) {
    Optional<Long> newer = news.lastBackupMillis
        .filter(millis -> lastBackupMillis.isEmpty() || BackupTimes.replaces(millis, lastBackupMillis.get(), level));
    return new BackupNotes(newer.or(() -> lastBackupMillis), isRestored || news.isRestored);
  }
}
