package io.flotilla.kv;

import java.time.Duration;

/** How long a key, or a place in a lock, lasts. */
public sealed interface Lifetime {
  Lifetime PERMANENT = new Permanent();

  /** The key lasts until it is deleted. */
  record Permanent() implements Lifetime {}

  /** The key keeps the lease that it has, if any. */
  record Keep() implements Lifetime {}

  /** It ends with a lease. */
  sealed interface Limited extends Lifetime {}

  /** It ends with this lease. */
  record Leased(LeaseId lease) implements Limited {}

  /**
   * It ends with a new lease that has this time to live.
   *
   * @param owner becomes a part of the lease's id. With access control, the HTTP server lets only this name use the lease. Empty: no name
   */
  record Ttl(Duration duration, String owner) implements Limited {
    public Ttl {
      if (duration.compareTo(KvLimits.MIN_TTL) < 0 || duration.compareTo(KvLimits.MAX_TTL) > 0) {
        throw new IllegalArgumentException("a TTL must be from 1 s to 1 day, not %d ms".formatted(duration.toMillis()));
      }
    }

    public Ttl(Duration duration) {
      this(duration, "");
    }
  }
}
