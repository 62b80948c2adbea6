package io.flotilla.etcd.gateway;

import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Position;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;

/** Remembers how many keys follow a page of a list. Otherwise each of its further pages would count them all again. */
final class KnownCounts {
  private static final int MAX_ENTRIES = 256;
  private static final int MAX_SPAN_BYTES = 4096;

  record Count(Position at, KeySpan keys, long number) {}

  /** The oldest first. */
  private final Deque<Count> counts = new ArrayDeque<>();

  /** Of the counts with the same end, the one that starts last at or before these keys. Other nodes may have served the pages since. */
  Optional<Count> findAround(Position at, KeySpan keys) {
    Count nearest = null;
    for (Count count : counts) {
      boolean isAround = count.at.equals(at) && Arrays.equals(count.keys.end(), keys.end()) && count.keys.contains(keys.start());
      if (isAround && (nearest == null || nearest.keys.contains(count.keys.start()))) {
        nearest = count;
      }
    }
    return Optional.ofNullable(nearest);
  }

  void remember(Position at, KeySpan keys, long count) {
    if (keys.sizeBytes() <= MAX_SPAN_BYTES) {
      counts.add(new Count(at, keys, count));
    }
    if (counts.size() > MAX_ENTRIES) {
      counts.removeFirst();
    }
  }
}
