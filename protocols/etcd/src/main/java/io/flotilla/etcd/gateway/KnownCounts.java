package io.flotilla.etcd.gateway;

import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Position;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.OptionalLong;
import java.util.SequencedMap;

/** Remembers how many keys follow a page of a list. Otherwise each of its further pages would count them all again. */
final class KnownCounts {
  private static final int MAX_ENTRIES = 256;
  private static final int MAX_SPAN_BYTES = 4096;

  private record Place(Position at, ByteBuffer start, ByteBuffer end) {
    Place(Position at, KeySpan keys) {
      this(at, ByteBuffer.wrap(keys.start()), ByteBuffer.wrap(keys.end()));
    }
  }

  /** The oldest first. */
  private final SequencedMap<Place, Long> counts = new LinkedHashMap<>();

  OptionalLong find(Position at, KeySpan keys) {
    Long count = counts.get(new Place(at, keys));
    return count == null ? OptionalLong.empty() : OptionalLong.of(count);
  }

  void remember(Position at, KeySpan keys, long count) {
    if (keys.sizeBytes() <= MAX_SPAN_BYTES) {
      counts.putLast(new Place(at, keys), count);
    }
    if (counts.size() > MAX_ENTRIES) {
      counts.pollFirstEntry();
    }
  }
}
