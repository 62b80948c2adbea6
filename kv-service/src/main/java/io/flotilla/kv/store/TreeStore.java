package io.flotilla.kv.store;

import java.util.function.BiPredicate;

/**
 * The records of one group in memory, in key order (unsigned bytes): a {@link CopyOnWriteTree} that also tracks its size in bytes. Only one thread
 * may use a store, but the result of {@link #view} is thread-safe. If an operation throws, it has changed nothing.
 */
class TreeStore {
  /**
   * Memory of a record in addition to its key and value: two array headers (16 each), the {@link Versioned} (32), two slots of a leaf that is about
   * two thirds full (12), and a share of the branches and node objects (4).
   */
  static final long RECORD_OVERHEAD_BYTES = 80;

  private final CopyOnWriteTree<Versioned> tree = new CopyOnWriteTree<>();
  private long sizeBytes;

  /** The record of the key, or null. Not an Optional, because every operation calls this method and an allocation would cost time. */
  Versioned get(byte[] key) {
    return tree.get(key);
  }

  /** Sets the record of the key. The caller must not change either of them afterwards. */
  void put(byte[] key, Versioned record) {
    Versioned former = tree.put(key, record);
    sizeBytes += former == null ? sizeOf(key, record) : padded(record.value().length) - padded(former.value().length);
  }

  /** Removes the key, if it exists. */
  void remove(byte[] key) {
    Versioned former = tree.remove(key);
    if (former != null) {
      sizeBytes -= sizeOf(key, former);
    }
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

  private static long sizeOf(byte[] key, Versioned record) {
    return RECORD_OVERHEAD_BYTES + padded(key.length) + padded(record.value().length);
  }

  /** The JVM pads objects to multiples of 8 bytes. */
  private static long padded(int bytes) {
    return (bytes + 7L) & ~7L;
  }
}
