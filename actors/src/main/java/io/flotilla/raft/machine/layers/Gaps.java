package io.flotilla.raft.machine.layers;

import java.util.ArrayList;
import java.util.List;

/**
 * Spans in which scans have found many deleted keys, and no record. Later scans jump over them. Otherwise each poll of a queue would
 * pass all its former items. This is only a cache, so no result may depend on it. Not thread-safe.
 */
final class Gaps {
  /** Fewer deleted keys cost no more than a few seeks. */
  static final int MIN_DELETIONS = 64;
  /** Each write and each scan looks at all of them. */
  private static final int MAX_GAPS = 32;

  /**
   * What remains of a gap beside a new record. It splits only once. Otherwise the spans between the new items of a queue would
   * displace all other gaps.
   */
  private enum Remains { BOTH_PARTS, LOWER_PART, UPPER_PART }

  private record Gap(Span span, Remains remains) {}

  /** They do not overlap. The one that was found last is at the end. */
  private final List<Gap> gaps = new ArrayList<>();
  private long writes;

  List<Span> spans() {
    return gaps.stream().map(Gap::span).toList();
  }

  /** Rises with each record. What a scan has found is a gap only if this has not changed since the scan began. */
  long writes() {
    return writes;
  }

  /** The parts of these spans that are in no gap, in their order. */
  List<Span> cutOutOf(List<Span> visible) {
    List<Span> left = visible;
    for (Gap gap : gaps) {
      if (!left.isEmpty() && !gap.span.isBefore(left.getFirst()) && !left.getLast().isBefore(gap.span)) {
        left = left.stream().flatMap(span -> span.without(gap.span).stream()).toList();
      }
    }
    return left;
  }

  void add(Span found) {
    if (found.isEmpty()) {
      return;
    }
    Span united = found;
    for (int i = gaps.size() - 1; i >= 0; i--) {
      if (!gaps.get(i).span.isApartFrom(found)) {
        united = united.stretchedOver(gaps.remove(i).span);
      }
    }
    insert(gaps.size(), united, Remains.BOTH_PARTS);
  }

  /** The key may have a record from now on. */
  void onRecord(byte[] key) {
    writes++;
    for (int i = 0; i < gaps.size(); i++) {
      if (gaps.get(i).span.contains(key)) {
        split(i, key);
        return;
      }
    }
  }

  private void split(int position, byte[] key) {
    Gap gap = gaps.remove(position);
    if (gap.remains != Remains.UPPER_PART) {
      insert(position, gap.span.before(key), Remains.LOWER_PART);
    }
    if (gap.remains != Remains.LOWER_PART) {
      insert(position, gap.span.after(key), Remains.UPPER_PART);
    }
  }

  private void insert(int position, Span span, Remains remains) {
    if (!span.isEmpty()) {
      gaps.add(position, new Gap(span, remains));
    }
    if (gaps.size() > MAX_GAPS) {
      gaps.removeFirst();
    }
  }
}
