package io.flotilla.kv.store;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.KvRequest;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A {@link KeyRange} as bytes, for comparisons with many keys. */
record Span(byte[] start, byte[] end) {
  /** Above all keys, because UTF-8 never contains this byte. */
  private static final byte[] NO_END = {(byte) 0xFF};
  static final Span ALL = of(KeyRange.ALL);

  static Span of(KeyRange range) {
    return new Span(Ranges.utf8(range.start()), range.end().isEmpty() ? NO_END : Ranges.utf8(range.end()));
  }

  static Span only(byte[] key) {
    return new Span(key, Arrays.copyOf(key, key.length + 1));
  }

  /** The keys that the remaining pages of the scan may contain. */
  static Span of(KvRequest.Scan scan) {
    byte[] afterPrefix = ByteBuffer.allocate(scan.prefix().length + 1).put(scan.prefix()).put(NO_END).array();
    return new Span(scan.firstKey(), scan.end().filter(end -> Arrays.compareUnsigned(end, afterPrefix) < 0).orElse(afterPrefix));
  }

  /** A place above all keys that stands for the lease with this number. So a lease can be locked like a key. */
  static Span ofLease(long number) {
    return only(ByteBuffer.allocate(1 + Long.BYTES).put(NO_END).putLong(number).array());
  }

  boolean isBefore(Span other) {
    return Arrays.compareUnsigned(end, other.start) <= 0;
  }

  boolean contains(byte[] key) {
    return Arrays.compareUnsigned(key, start) >= 0 && Arrays.compareUnsigned(key, end) < 0;
  }
}
