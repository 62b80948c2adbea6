package io.flotilla.kv;

import io.flotilla.codec.Since;
import java.util.UUID;

/** A command of a backup. The reply is a {@link BackupState}. Any of them may be repeated or arrive late. */
public sealed interface BackupCommand extends KvCommand {
  /**
   * Stops new writes for {@code millis} of the group's time, unless the group has a write freeze or a view already.
   *
   * @param id is new in each attempt
   * @param owner is the same in all attempts. So an attempt may end what the previous one has left
   */
  @Since(2)
  record HoldWrites(UUID id, UUID owner, long millis) implements BackupCommand {}

  /**
   * Ends the write freeze that began at this log index, and keeps a view of the keys for {@code millis}. A repetition keeps the
   * view for longer.
   */
  @Since(2)
  record Cut(UUID id, long index, long millis) implements BackupCommand {}

  /** Ends the write freeze, or drops the view. */
  @Since(2)
  record EndBackup(UUID id) implements BackupCommand {}
}
