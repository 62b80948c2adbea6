package io.flotilla.kv.store;

import io.flotilla.cluster.sharding.KeyRange;
import java.util.Arrays;

/** A {@link KeyRange} as bytes, for comparisons with many keys. */
record Span(byte[] start, byte[] end) {
  /** Above all keys, because UTF-8 never contains this byte. */
  private static final byte[] NO_END = {(byte) 0xFF};
  static final Span ALL = of(KeyRange.ALL);

  static Span of(KeyRange range) {
    return new Span(Ranges.utf8(range.start()), range.end().isEmpty() ? NO_END : Ranges.utf8(range.end()));
  }

  boolean contains(byte[] key) {
    return Arrays.compareUnsigned(key, start) >= 0 && Arrays.compareUnsigned(key, end) < 0;
  }
}
