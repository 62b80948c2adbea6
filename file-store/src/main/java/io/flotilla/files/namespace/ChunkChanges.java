package io.flotilla.files.namespace;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The chunks that the latest commands have changed, so that a node need not read all chunks in each round. This is no part
 * of the replicated state: a replica that has just been restored knows no changes, and says so.
 */
final class ChunkChanges {
  private static final int MAX_CHUNKS = 1_000;

  /** The index of each chunk's latest change, the oldest first. */
  private final SequencedMap<Long, Long> indexes = new LinkedHashMap<>();
  private long knownAfterIndex = Long.MAX_VALUE;
  private long lastIndex;

  /** Call this before each command. */
  void begin(long index) {
    knownAfterIndex = Math.min(knownAfterIndex, index - 1);
    lastIndex = index;
  }

  void onChanged(long chunk) {
    if (lastIndex > 0) {
      indexes.putLast(chunk, lastIndex);
    }
    if (indexes.size() > MAX_CHUNKS) {
      knownAfterIndex = indexes.pollFirstEntry().getValue();
    }
  }

  long lastIndex() {
    return lastIndex;
  }

  /** Empty unless all of them are known. */
  Optional<List<Long>> after(long index) {
    if (index < knownAfterIndex || index > lastIndex) {
      return Optional.empty();
    }
    return Optional.of(indexes.reversed().entrySet().stream().takeWhile(change -> change.getValue() > index)
        .map(Map.Entry::getKey).toList());
  }
}
