package io.flotilla.kv.store;

import io.flotilla.kv.Key;
import io.flotilla.kv.LeaseId;
import io.flotilla.raft.machine.CopyOnWriteTree;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * The records of one group in memory, in key order (unsigned bytes): a {@link CopyOnWriteTree} that also tracks its size in bytes. Only one thread
 * may use a store, but the result of {@link #view} is thread-safe. If an operation throws, it has changed nothing.
 */
class TreeStore {
  /**
   * Memory of a record in addition to its key and value: two array headers (16 each), the {@link Versioned} (48), two slots of a leaf that is about
   * two thirds full (12), and a share of the branches and node objects (4).
   */
  static final long RECORD_OVERHEAD_BYTES = 96;
  /** Memory of a record's lease id, and of its key in the index of that lease, if it is the only one. */
  private static final long LEASED_BYTES = 300;

  /** Sees each change of a record. {@code former} is null for a new key, and {@code record} for a removed one. */
  interface Observer {
    Observer NONE = (_, _, _) -> { };

    void onReplaced(byte[] key, Versioned former, Versioned record);
  }

  private final CopyOnWriteTree<Versioned> tree = new CopyOnWriteTree<>();
  private final Map<LeaseId, SortedSet<Key>> byLease = new HashMap<>();
  private long sizeBytes;
  private Observer observer = Observer.NONE;

  /** Replaces the observer. */
  void observe(Observer next) {
    observer = next;
  }

  long count() {
    return tree.count();
  }

  /** The record of the key, or null. Not an Optional, because every operation calls this method and an allocation would cost time. */
  Versioned get(byte[] key) {
    return tree.get(key);
  }

  /** Sets the record of the key. The caller must not change either of them afterwards. */
  void put(byte[] key, Versioned record) {
    Versioned former = tree.put(key, record);
    if (former != null) {
      onRemoved(key, former);
    }
    sizeBytes += sizeOf(key, record);
    observer.onReplaced(key, former, record);
    record.lease().ifPresent(lease -> byLease.computeIfAbsent(lease, _ -> new TreeSet<>()).add(new Key(key)));
  }

  /** Removes the key, if it exists. */
  void remove(byte[] key) {
    Versioned former = tree.remove(key);
    if (former != null) {
      onRemoved(key, former);
      observer.onReplaced(key, former, null);
    }
  }

  private void onRemoved(byte[] key, Versioned former) {
    sizeBytes -= sizeOf(key, former);
    former.lease().ifPresent(lease -> byLease.computeIfPresent(lease, (_, keys) -> keys.remove(new Key(key)) && keys.isEmpty() ? null : keys));
  }

  /** The keys that end with this lease. Do not change the set. */
  SortedSet<Key> keysOf(LeaseId lease) {
    return byLease.getOrDefault(lease, Collections.emptySortedSet());
  }

  /**
   * Passes records to the visitor in key order, until it returns false.
   *
   * @param from the first key, inclusive; it need not exist. Empty: from the beginning
   */
  void scan(byte[] from, BiPredicate<byte[], Versioned> visitor) {
    tree.scan(from, visitor);
  }

  /** Passes a sample of the records to the visitor, see {@link CopyOnWriteTree#sample}. */
  void sample(byte[] from, CopyOnWriteTree.Sampler<Versioned> visitor) {
    tree.sample(from, visitor);
  }

  /** A thread-safe view of the current records, which later writes do not change. Takes constant time. */
  CopyOnWriteTree.View<Versioned> view() {
    return tree.view();
  }

  /** The memory used by keys, values and the structures around them. */
  long sizeBytes() {
    return sizeBytes;
  }

  static long sizeOf(byte[] key, Versioned record) {
    return RECORD_OVERHEAD_BYTES + padded(key.length) + padded(record.value().length) + (record.lease().isEmpty() ? 0 : LEASED_BYTES + record.leaseBytes());
  }

  /** The JVM pads objects to multiples of 8 bytes. */
  private static long padded(int bytes) {
    return (bytes + 7L) & ~7L;
  }
}
