package io.flotilla.kv;

import io.flotilla.codec.RecordCodec;
import java.util.Optional;

/**
 * Identifies a lease. Its text is opaque and URL-safe.
 *
 * @param unit the lease can bind only keys and locks of this {@link Key#unit}. So they are always in one shard, and end together
 * @param owner the name that created the lease, as in {@link Lifetime.Ttl}
 */
public record LeaseId(Key unit, long number, String owner) implements Comparable<LeaseId> {
  private static final RecordCodec<LeaseId> CODEC = RecordCodec.of(LeaseId.class);
  private static final String PURPOSE = "lease";

  /** Empty if the text is not the id of a lease. */
  public static Optional<LeaseId> parse(String text) {
    return OpaqueText.decode(PURPOSE, text, CODEC);
  }

  /** Throws an {@link IllegalArgumentException} unless the lease can bind this key or lock. */
  public void checkUnit(Key key) {
    if (!key.unit().equals(unit)) {
      throw new IllegalArgumentException("the lease is for '%s', so it cannot bind '%s'; both must be equal up to the end of a {tag}"
          .formatted(unit, key));
    }
  }

  /** The size of the unit and the owner together. */
  public int sizeBytes() {
    return unit.utf8().length + owner.length();
  }

  @Override
  public int compareTo(LeaseId other) {
    int order = unit.compareTo(other.unit);
    if (order != 0) {
      return order;
    }
    return number != other.number ? Long.compare(number, other.number) : owner.compareTo(other.owner);
  }

  @Override
  public String toString() {
    return OpaqueText.encode(PURPOSE, CODEC.encode(this));
  }
}
