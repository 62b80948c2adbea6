package io.flotilla.etcd.store;

import java.time.Duration;
import java.util.Optional;

/** What a backup or an import has. All leases come before the keys, and the keys are in ascending order. */
public sealed interface Saved {
  /** Leaves room for all later revisions. */
  long MAX_REVISION = 1L << 60;

  record SavedLease(long id, long ttlSeconds, long remainingMillis) implements Saved {}

  /** If its lease is not among the saved ones, that lease has ended, and the key ends as soon as the store opens. */
  record SavedEntry(byte[] key, byte[] value, long createRevision, long modRevision, long version, long lease)
      implements Saved {
    public static SavedEntry of(Entry entry) {
      Version version = entry.version();
      return new SavedEntry(entry.key(), entry.value(), version.createRevision(), entry.modRevision(), version.number(),
          version.lease());
    }
  }

  /** About its size in a command. */
  default long sizeBytes() {
    return 64 + (this instanceof SavedEntry entry ? (long) entry.key().length + entry.value().length : 0);
  }

  /** The rule that it breaks, if any. */
  default Optional<String> problem() {
    return switch (this) {
      case SavedLease(long id, long ttlSeconds, long remainingMillis) -> {
        boolean isValid = id != 0 && ttlSeconds > 0 && ttlSeconds <= Bounds.MAX_TTL_SECONDS
            && remainingMillis >= 0 && remainingMillis <= Duration.ofSeconds(ttlSeconds).toMillis();
        yield isValid
            ? Optional.empty()
            : Optional.of("a lease must have an id, a positive TTL, and at most that time left");
      }
      case SavedEntry entry when entry.key().length == 0 || entry.key().length > Bounds.MAX_KEY_BYTES ->
          Optional.of("a key must have from 1 to %d bytes".formatted(Bounds.MAX_KEY_BYTES));
      case SavedEntry(_, _, long created, long modified, long version, _) ->
          version > 0 && created > 0 && created <= modified && modified <= MAX_REVISION ? Optional.empty()
              : Optional.of("a key must have a positive version, and must be created before it is changed");
    };
  }
}
