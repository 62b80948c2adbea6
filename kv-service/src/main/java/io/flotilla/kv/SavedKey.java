package io.flotilla.kv;

import java.time.Duration;
import java.util.Optional;

/**
 * A key in a backup.
 *
 * @param value must not be changed
 * @param lease the lease with which the key ends; empty if it is permanent
 */
public record SavedKey(Key key, byte[] value, long version, long revision, long createdRevision, Optional<Lease> lease) {
  /**
   * A lease of the key's unit. Each of its keys repeats it, so a page of keys is complete by itself.
   *
   * @param left the time until it expires, at the moment of the backup
   */
  public record Lease(long number, String owner, Duration ttl, Duration left) {}
}
