package io.flotilla.kv;

import io.flotilla.codec.Since;
import java.util.List;

/**
 * A command of a restore. The reply is a {@link BackupState}. Any of them may be repeated or arrive late. They name their
 * restore by the revision at which the groups will continue.
 */
public sealed interface RestoreCommand extends KvCommand {
  /** Closes the group for clients and moves, if it is empty and has not seen this restore before. */
  @Since(2)
  record CloseForRestore(long revision, String backup) implements RestoreCommand {}

  /** Stores these keys, if the group is closed. So a late copy cannot overwrite a client's write. */
  @Since(2)
  record LoadKeys(long revision, List<SavedKey> keys) implements RestoreCommand {}

  /** Continues at the revision, and serves clients again. */
  @Since(2)
  record OpenAfterRestore(long revision) implements RestoreCommand {}

  /** Ensures that the group is not closed for this restore, now or later, unless it already has keys of it. */
  @Since(2)
  record AbandonRestore(long revision) implements RestoreCommand {}
}
