package io.flotilla.kv.store;

import io.flotilla.persistence.RecordDatabase;
import io.flotilla.raft.machine.CopyOnWriteTree;
import java.util.ArrayList;
import java.util.List;

/**
 * Records in memory, which hide those of older layers and of the database. {@link Versioned#ABSENT} is the marker of a
 * deleted key. A cleared span hides all older records in it, but not those of this layer. Not thread-safe, but a layer that
 * no longer changes may be passed to other threads.
 */
final class Layer {
  private final CopyOnWriteTree<Versioned> tree;
  private ClearedSpans cleared;
  private long sizeBytes;

  Layer() {
    this(new CopyOnWriteTree<>(), ClearedSpans.NONE, 0);
  }

  private Layer(CopyOnWriteTree<Versioned> tree, ClearedSpans cleared, long sizeBytes) {
    this.tree = tree;
    this.cleared = cleared;
    this.sizeBytes = sizeBytes;
  }

  /** Do not change the tree. */
  CopyOnWriteTree<Versioned> tree() {
    return tree;
  }

  ClearedSpans cleared() {
    return cleared;
  }

  long sizeBytes() {
    return sizeBytes;
  }

  /** The record of the key, the marker if this layer deletes it, or null if the older layers decide. */
  Versioned find(byte[] key) {
    Versioned entry = tree.get(key);
    return entry == null && cleared.contains(key) ? Versioned.ABSENT : entry;
  }

  /** Sets the entry of the key, or removes it if {@code entry} is null. Returns the former one, or null. */
  Versioned set(byte[] key, Versioned entry) {
    Versioned former = entry == null ? tree.remove(key) : tree.put(key, entry);
    sizeBytes += sizeOf(key, entry) - sizeOf(key, former);
    return former;
  }

  /** Deletes all records of the span, in this layer and in the older ones. */
  void clear(Span span) {
    tree.copy().scan(span.start(), (key, _) -> span.contains(key) && set(key, null) != null);
    cleared = cleared.with(span);
  }

  /** One part for each leaf of the tree. A leaf that begins with a marker is left out. */
  List<RecordDatabase.Part> estimate(Span span) {
    List<RecordDatabase.Part> parts = new ArrayList<>();
    tree.sample(span.start(), (key, entry, count) -> span.contains(key)
        && (!entry.exists() || parts.add(new RecordDatabase.Part(key, count, count * ((long) key.length + entry.value().length)))));
    return parts;
  }

  /** Takes constant time. */
  Layer copy() {
    return new Layer(tree.copy(), cleared, sizeBytes);
  }

  private static long sizeOf(byte[] key, Versioned entry) {
    return entry == null ? 0 : TreeStore.unleasedSizeOf(key, entry);
  }
}
