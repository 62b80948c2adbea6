package io.flotilla.persistence.rocksdb;

import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * For the persistence ids that have recently deleted snapshots, a sequence number below which they have none. Otherwise each scan would
 * pass the tombstones of all their former snapshots. Thread-safe.
 */
final class SnapshotFloors {
  /** With more active ids, each has few tombstones before a compaction removes them. */
  private static final int MAX_IDS = 10_000;

  private final SequencedMap<String, Long> floors = new LinkedHashMap<>();

  /** 0 if nothing is known. */
  synchronized long of(String persistenceId) {
    return floors.getOrDefault(persistenceId, 0L);
  }

  /** Call this once the database has no snapshot of the id from {@code first} on and before {@code end}. */
  synchronized void onEmptied(String persistenceId, long first, long end) {
    long floor = of(persistenceId);
    if (first <= floor && floor < end) {
      floors.putLast(persistenceId, end);
      if (floors.size() > MAX_IDS) {
        floors.pollFirstEntry();
      }
    }
  }

  synchronized void onSaved(String persistenceId, long sequenceNr) {
    floors.computeIfPresent(persistenceId, (_, floor) -> Math.min(floor, sequenceNr));
  }
}
