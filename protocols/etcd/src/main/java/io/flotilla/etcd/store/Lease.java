package io.flotilla.etcd.store;

import java.time.Duration;

/**
 * A lease, with the number and the size of its keys.
 *
 * @param deadlineMillis in the group's time
 */
record Lease(long id, long ttlSeconds, long deadlineMillis, int keys, long keyBytes) {
  Lease withDeadline(long millis) {
    return new Lease(id, ttlSeconds, millis, keys, keyBytes);
  }

  Lease renewedAt(long timeMillis) {
    return withDeadline(timeMillis + Duration.ofSeconds(ttlSeconds).toMillis());
  }

  /** {@code count} is 1 to add the key, and -1 to remove it. */
  Lease counting(byte[] key, int count) {
    return new Lease(id, ttlSeconds, deadlineMillis, keys + count, keyBytes + (long) count * key.length);
  }
}
