package io.flotilla.kv;

import java.util.Optional;
import java.util.UUID;

/**
 * A change in the history of a group.
 *
 * @param timeMillis the group's time when the entry was added
 * @param transaction present if the change belongs to a transaction over several groups
 */
public record HistoryEntry(long revision, long timeMillis, Change change, Optional<UUID> transaction) {
  private static final long OVERHEAD_BYTES = 104;

  /** The approximate size in memory. It is smaller in a message. */
  public long sizeBytes() {
    return OVERHEAD_BYTES + change.key().utf8().length + switch (change) {
      case Change.Put put -> put.value().length;
      case Change.Delete _ -> 0;
      case Change.Acquire acquire -> acquire.lease().sizeBytes() + acquire.value().length;
      case Change.Release release -> release.lease().sizeBytes();
    };
  }
}
