package io.flotilla.kv.store;

import io.flotilla.kv.Key;
import io.flotilla.kv.LeaseId;
import io.flotilla.raft.machine.CopyOnWriteTree;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** The keys of each lease. The index stays in memory when the records are on disk. */
final class LeaseIndex {
  /** Memory of a record's lease id, and of its key in the index of that lease, if it is the only one. */
  private static final long LEASED_BYTES = 300;

  private final Map<LeaseId, SortedSet<Key>> byLease = new HashMap<>();
  /** For snapshots. Otherwise each spill would copy and sort all keys that have a lease. */
  private final CopyOnWriteTree<LeaseId> byKey = new CopyOnWriteTree<>();
  private long sizeBytes;
  private long keyBytes;

  /** The key must have no lease. */
  void add(LeaseId lease, byte[] key) {
    byKey.put(key, lease);
    byLease.computeIfAbsent(lease, _ -> new TreeSet<>()).add(new Key(key));
    sizeBytes += sizeOf(lease);
    keyBytes += key.length;
  }

  void remove(LeaseId lease, byte[] key) {
    byKey.remove(key);
    byLease.computeIfPresent(lease, (_, keys) -> keys.remove(new Key(key)) && keys.isEmpty() ? null : keys);
    sizeBytes -= sizeOf(lease);
    keyBytes -= key.length;
  }

  /** Do not change the set. */
  SortedSet<Key> keysOf(LeaseId lease) {
    return byLease.getOrDefault(lease, Collections.emptySortedSet());
  }

  /** The lease of each key, for another thread. */
  CopyOnWriteTree.View<LeaseId> view() {
    return byKey.view();
  }

  /** Without the keys, which the index shares with a tree that has all records. */
  long sizeBytes() {
    return sizeBytes;
  }

  long keyBytes() {
    return keyBytes;
  }

  static long sizeOf(LeaseId lease) {
    return LEASED_BYTES + lease.sizeBytes();
  }
}
