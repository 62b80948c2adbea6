package io.flotilla.kv.store;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.ReverseCursor;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** A {@link KeyRange} as bytes, for comparisons with many keys. */
record Span(byte[] start, byte[] end) {
  /** Above all keys, because UTF-8 never contains this byte. */
  private static final byte[] NO_END = {(byte) 0xFF};
  /** Also above the keys that are not UTF-8. The Java client does not check that, so a store may have some. */
  private static final byte[] ABOVE_ANY_BYTES = HexFormat.of().parseHex("ff".repeat(KvLimits.MAX_KEY_BYTES + 1));

  static final Span ALL = of(KeyRange.ALL);
  static final Comparator<Span> BY_START = Comparator.comparing(Span::start, Arrays::compareUnsigned);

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

  static Span of(KvRequest.ReverseScan reverse) {
    return new Span(reverse.scan().firstKeyOfAll(), ReverseCursor.endOfPage(reverse.scan()));
  }

  /** For reading records: unlike {@link #of(KeyRange)}, this misses no key that is not UTF-8. */
  static Span covering(KeyRange range) {
    return new Span(Ranges.utf8(range.start()), range.end().isEmpty() ? ABOVE_ANY_BYTES : Ranges.utf8(range.end()));
  }

  /** The same for {@link #of(KvRequest.Scan)}. */
  static Span covering(KvRequest.Scan scan) {
    return new Span(scan.firstKey(), lower(scan.end().orElse(ABOVE_ANY_BYTES), after(scan.prefix())));
  }

  /** The same for a reverse scan, whose cursor must be valid. */
  static Span covering(KvRequest.ReverseScan reverse) {
    return reverse.scan().cursor().isPresent() ? of(reverse) : covering(reverse.scan());
  }

  static Span ofPrefix(String prefix) {
    byte[] start = Ranges.utf8(prefix);
    return new Span(start, after(start));
  }

  /** The lowest bytes above all keys with this prefix. */
  private static byte[] after(byte[] prefix) {
    for (int i = prefix.length - 1; i >= 0; i--) {
      if (prefix[i] != NO_END[0]) {
        byte[] next = Arrays.copyOf(prefix, i + 1);
        next[i]++;
        return next;
      }
    }
    return ABOVE_ANY_BYTES;
  }

  /** A place above all keys that stands for the lease with this number. So a lease can be locked like a key. */
  static Span ofLease(long number) {
    return only(ByteBuffer.allocate(1 + Long.BYTES).put(NO_END).putLong(number).array());
  }

  boolean isBefore(Span other) {
    return Arrays.compareUnsigned(end, other.start) <= 0;
  }

  boolean isEmpty() {
    return Arrays.compareUnsigned(start, end) >= 0;
  }

  /** Whether a key could lie between the two. */
  boolean isApartFrom(Span other) {
    return Arrays.compareUnsigned(end, other.start) < 0 || Arrays.compareUnsigned(other.end, start) < 0;
  }

  /** The smallest span that contains both. */
  Span stretchedOver(Span other) {
    return new Span(lower(start, other.start), higher(end, other.end));
  }

  /** The parts before and after the other span, unless they are empty. */
  List<Span> without(Span other) {
    return Stream.of(new Span(start, lower(end, other.start)), from(other.end)).filter(part -> !part.isEmpty()).toList();
  }

  /** The part from this key on. */
  Span from(byte[] key) {
    return new Span(higher(start, key), end);
  }

  private static byte[] lower(byte[] one, byte[] other) {
    return Arrays.compareUnsigned(one, other) <= 0 ? one : other;
  }

  private static byte[] higher(byte[] one, byte[] other) {
    return Arrays.compareUnsigned(one, other) >= 0 ? one : other;
  }

  boolean contains(byte[] key) {
    return Arrays.compareUnsigned(key, start) >= 0 && Arrays.compareUnsigned(key, end) < 0;
  }
}
