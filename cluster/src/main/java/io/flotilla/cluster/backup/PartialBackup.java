package io.flotilla.cluster.backup;

import io.flotilla.cluster.access.S3KeyPart;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.time.Instant;
import java.util.List;

/**
 * The newest backup that has left out some parts. Commands are of the same type, and {@link BackupTimes} decides which one stays. So a
 * late or repeated one does no harm.
 */
@Since(4)
public record PartialBackup(long timeMillis, List<String> lacks) {
  static final RecordCodec<PartialBackup> CODEC = RecordCodec.of(PartialBackup.class);
  static final PartialBackup NONE = new PartialBackup(-1, List.of());

  public PartialBackup {
    lacks = List.copyOf(lacks);
  }

  /**
   * Whether a backup without these parts silences the alert. Backups leave out the secret S3 keys by default, and new keys
   * can replace them.
   */
  public static boolean savesAllData(List<String> lacks) {
    return lacks.stream().allMatch(S3KeyPart.NAME::equals);
  }

  /** False if there is no partial backup, or if a complete one has followed it. */
  public boolean isLast(BackupNotes notes) {
    return timeMillis >= notes.lastBackupMillis().orElse(0L);
  }

  /** None, if this one comes from a clock that was far ahead. */
  public PartialBackup asOf(Instant now) {
    return BackupTimes.isFarAhead(timeMillis, now) ? NONE : this;
  }

  PartialBackup with(PartialBackup news, int level) {
    return BackupTimes.replaces(news.timeMillis, timeMillis, level) ? news : this;
  }
}
