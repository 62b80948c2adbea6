package io.flotilla.kv.store;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.ReverseCursor;
import io.flotilla.raft.machine.layers.Span;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;

/** The spans of ranges and requests. As bytes, they can be compared with many keys. */
final class Spans {
  /** Above all keys, because UTF-8 never contains this byte. */
  private static final byte[] NO_END = {(byte) 0xFF};
  /** Also above the keys that are not UTF-8. The Java client does not check that, so a store may have some. */
  private static final byte[] ABOVE_ANY_BYTES = HexFormat.of().parseHex("ff".repeat(KvLimits.MAX_KEY_BYTES + 1));

  static final Span ALL = of(KeyRange.ALL);

  private Spans() {}

  static Span of(KeyRange range) {
    return new Span(Ranges.utf8(range.start()), range.end().isEmpty() ? NO_END : Ranges.utf8(range.end()));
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
    return new Span(scan.firstKey(), scan.end().orElse(ABOVE_ANY_BYTES)).before(after(scan.prefix()));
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
    return Span.only(ByteBuffer.allocate(1 + Long.BYTES).put(NO_END).putLong(number).array());
  }
}
