package io.flotilla.files.namespace;

import io.flotilla.cluster.quota.QuotaUse;
import io.flotilla.raft.machine.meter.Amount;
import java.util.Optional;

/**
 * What a bucket's quota leaves to one command. Check it after receipts and conditions. Otherwise a retry would be refused because
 * of the bytes of its first attempt.
 *
 * @param quota present only in a {@link NamespaceCommand.WithinQuota}
 */
record Room(Optional<QuotaUse> quota) {
  static final Room UNLIMITED = new Room(Optional.empty());

  /** Whether a new version of this size fits, in the place of the one that it destroys. */
  boolean takesVersion(Versions versions, long top, String key, long bytes) {
    return quota.isEmpty() || quota.get().hasRoomFor(new Amount(bytes, 1).minus(versions.destroyedByNext(top, key)));
  }

  /** An upload may use the room of the version that its completion destroys. So a bucket can exceed its quota by one object. */
  void throwUnlessUploadFits(Versions versions, long top, String key, Amount more) {
    if (quota.isPresent() && !quota.get().hasRoomFor(more, versions.destroyedByNext(top, key))) {
      throw refusal();
    }
  }

  void throwUnlessFits(Amount more) {
    if (quota.isPresent() && !quota.get().hasRoomFor(more)) {
      throw refusal();
    }
  }

  /** The size of a folder is not known, so it fits until the quota is full. */
  void throwUnlessFolderFits() {
    throwUnlessFits(new Amount(0, 1));
  }

  StoreException refusal() {
    return new StoreException(Refusal.QUOTA_EXCEEDED, quota.orElseThrow().refusal());
  }
}
