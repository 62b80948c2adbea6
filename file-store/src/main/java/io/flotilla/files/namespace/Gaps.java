package io.flotilla.files.namespace;

import io.flotilla.raft.machine.layers.Span;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/**
 * The latest ranges of a collection in which scans have found no row. On disk, a scan passes over each deleted row until a
 * compaction removes it. Without this, a walk beside a million deletions would pass over all of them in each step.
 */
final class Gaps {
  private static final int MAX_GAPS = 16;

  /** The one that was used last comes first. */
  private final Deque<Span> gaps = new ArrayDeque<>();

  /**
   * Removes and returns the known gap around this key, or else an empty one at the key. Give its true extent to
   * {@link #add}.
   */
  Span take(byte[] key) {
    for (Iterator<Span> all = gaps.iterator(); all.hasNext(); ) {
      Span gap = all.next();
      if (gap.contains(key)) {
        all.remove();
        return gap;
      }
    }
    return new Span(key, key);
  }

  void add(Span gap) {
    if (!gap.isEmpty()) {
      gaps.addFirst(gap);
    }
    if (gaps.size() > MAX_GAPS) {
      gaps.removeLast();
    }
  }

  /** Walks go upwards, so the part above the new row is kept. */
  void onAdded(byte[] key) {
    for (Span gap = take(key); !gap.isEmpty(); gap = take(key)) {
      add(gap.from(KeyBytes.after(key)));
    }
  }
}
