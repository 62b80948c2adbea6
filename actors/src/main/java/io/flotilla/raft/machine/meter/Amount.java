package io.flotilla.raft.machine.meter;

import io.flotilla.codec.Since;

/** The size and the number of some records. */
@Since(6)
public record Amount(long bytes, long keys) {
  public static final Amount NONE = new Amount(0, 0);

  public Amount plus(Amount other) {
    return new Amount(bytes + other.bytes, keys + other.keys);
  }

  public Amount minus(Amount other) {
    return new Amount(bytes - other.bytes, keys - other.keys);
  }

  public Amount atLeast(Amount other) {
    return new Amount(Math.max(bytes, other.bytes), Math.max(keys, other.keys));
  }
}
