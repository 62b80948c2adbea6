package io.flotilla.kv;

import io.flotilla.codec.Since;
import java.time.Duration;
import java.util.Optional;

/**
 * A key in a backup.
 *
 * @param value must not be changed
 * @param lease the lease with which the key ends; empty if it is permanent
 */
@Since(2)
public record SavedKey(Key key, byte[] value, long version, long revision, long createdRevision, Optional<Lease> lease) {
  private static final long RECORD_BYTES = 104;
  private static final long LEASE_BYTES = 500;

  /**
   * A lease of the key's unit. Each of its keys repeats it, so a page of keys is complete by itself.
   *
   * @param left the time until it expires, at the moment of the backup
   */
  @Since(2)
  public record Lease(long number, String owner, Duration ttl, Duration left) {}

  /** About how much memory the key takes in a store. Each key counts a whole lease. */
  public long sizeBytes() {
    long leaseBytes = lease.map(own -> LEASE_BYTES + 2L * (key.utf8().length + own.owner.length())).orElse(0L);
    return RECORD_BYTES + key.utf8().length + value.length + leaseBytes;
  }
}
