package io.flotilla.kv.store;

import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.ScanCursor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Collects one page of a scan. It is limited in items and bytes, but has at least one item if any is left. */
final class ScanPage<T> {
  private final KvRequest.Scan scan;
  private final Optional<byte[]> servedUntil;
  private final List<T> items = new ArrayList<>();
  private long bytes;
  private Optional<byte[]> next;

  ScanPage(KvRequest.Scan scan, Ranges ranges) {
    this.scan = scan;
    this.servedUntil = ranges.servedUntil(scan.firstKey());
    // If nothing else ends the page, the scan continues in the group that serves the next keys.
    next = servedUntil.filter(scan::reaches);
  }

  static Optional<KvReply> refusalOf(KvRequest.Scan scan) {
    byte[] from = scan.firstKey();
    return refusalOf(scan, scan.cursor().isEmpty() || (ScanCursor.nextKey(scan.cursor().get()).isPresent()
        && scan.reaches(from) && Arrays.compareUnsigned(from, scan.firstKeyOfAll()) >= 0));
  }

  static Optional<KvReply> refusalOf(KvRequest.Scan scan, boolean hasValidCursor) {
    if (scan.limit() < 1 || scan.limit() > KvLimits.MAX_SCAN_ITEMS) {
      return Optional.of(new KvReply.Invalid("limit must be from 1 to %d, not %d".formatted(KvLimits.MAX_SCAN_ITEMS, scan.limit())));
    }
    return hasValidCursor ? Optional.empty()
        : Optional.of(new KvReply.Invalid("cursor must come from an earlier page of the same scan"));
  }

  /** Offers the next item in key order. Returns whether the page takes more. */
  boolean offer(byte[] key, T item, long valueBytes) {
    if (isBeyond(key)) {
      return false; // In key order, all keys in the range are adjacent, so no later key can be in it.
    }
    bytes += key.length + valueBytes;
    if (items.size() == scan.limit() || (bytes > KvLimits.MAX_PAGE_BYTES && !items.isEmpty())) {
      next = Optional.of(key);
      return false;
    }
    return items.add(item);
  }

  /** Ends a page that still has room. The next one begins at this key. */
  void endBefore(byte[] key) {
    if (!isBeyond(key)) {
      next = Optional.of(key);
    }
  }

  private boolean isBeyond(byte[] key) {
    return !scan.reaches(key) || (servedUntil.isPresent() && Arrays.compareUnsigned(key, servedUntil.get()) >= 0);
  }

  List<T> items() {
    return items;
  }

  Optional<String> cursor() {
    return next.map(ScanCursor::of);
  }

  /** As many of the first items as fit into one message. */
  static <T> List<T> firstOf(Collection<T> all, ToLongFunction<T> sizeBytes) {
    List<T> first = new ArrayList<>();
    long total = 0;
    for (T item : all) {
      total += sizeBytes.applyAsLong(item);
      if (total > KvLimits.MAX_PAGE_BYTES) {
        break;
      }
      first.add(item);
    }
    return first;
  }
}
