package io.flotilla.kv.store;

import io.flotilla.kv.LeaseId;
import java.util.Optional;

/**
 * The record of one key.
 *
 * @param value must not be changed
 * @param version starts at 1 when the key is created, and grows by 1 with each change
 * @param revision the group's revision at the last change
 * @param createdRevision the group's revision when the key was created
 * @param lease the lease with which the key ends; empty if it is permanent
 */
public record Versioned(byte[] value, long version, long revision, long createdRevision, Optional<LeaseId> lease) {
  /** Stands for a key that does not exist. */
  static final Versioned ABSENT = new Versioned(new byte[0], 0, 0, 0, Optional.empty());

  boolean exists() {
    return version > 0;
  }

  /** For callers that keep many records. A value from the disk is a copy, which needs memory of its own. */
  Versioned withoutValue() {
    return new Versioned(ABSENT.value, version, revision, createdRevision, lease);
  }

  long leaseBytes() {
    return lease.isEmpty() ? 0 : lease.get().sizeBytes();
  }
}
