package io.flotilla.raft.machine.layers;

import io.flotilla.persistence.KeyCursor;
import io.flotilla.persistence.RecordDatabase;
import io.flotilla.raft.machine.CopyOnWriteTree;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Records in memory, which hide those of older layers and of the database. A deleted key has the form's
 * marker. A cleared span hides all older records in it, but not those of this layer. Not thread-safe, but a layer that
 * no longer changes may be passed to other threads.
 */
final class Layer<V> {
  private final RecordForm<V> form;
  private final CopyOnWriteTree<V> tree;
  private ClearedSpans cleared;
  private long sizeBytes;

  Layer(RecordForm<V> form) {
    this(form, new CopyOnWriteTree<>(), ClearedSpans.NONE, 0);
  }

  private Layer(RecordForm<V> form, CopyOnWriteTree<V> tree, ClearedSpans cleared, long sizeBytes) {
    this.form = form;
    this.tree = tree;
    this.cleared = cleared;
    this.sizeBytes = sizeBytes;
  }

  /** Do not change the tree. */
  CopyOnWriteTree<V> tree() {
    return tree;
  }

  ClearedSpans cleared() {
    return cleared;
  }

  long sizeBytes() {
    return sizeBytes;
  }

  /** The record of the key, the marker if this layer deletes it, or null if the older layers decide. */
  V find(byte[] key) {
    V entry = tree.get(key);
    return entry == null && cleared.contains(key) ? form.marker() : entry;
  }

  /** Sets the entry of the key, or removes it if {@code entry} is null. Returns the former one, or null. */
  V set(byte[] key, V entry) {
    V former = entry == null ? tree.remove(key) : tree.put(key, entry);
    sizeBytes += sizeOf(key, entry) - sizeOf(key, former);
    return former;
  }

  /** Deletes all records of the span, in this layer and in the older ones if there are any. */
  void clear(Span span, boolean hasOlder) {
    tree.copy().scan(span.start(), (key, _) -> span.contains(key) && set(key, null) != null);
    cleared = hasOlder ? cleared.with(span) : cleared;
  }

  /** Passes the keys of the span that have a record in this layer. */
  void forEachRecord(Span span, Consumer<byte[]> keys) {
    KeyCursor<V> cursor = tree.cursor();
    for (cursor.seek(span.start()); cursor.key() != null && span.contains(cursor.key()); cursor.next()) {
      if (!form.isMarker(cursor.value())) {
        keys.accept(cursor.key());
      }
    }
  }

  /** One part for each leaf of the tree. A leaf that begins with a marker is left out. */
  List<RecordDatabase.Part> estimate(Span span) {
    List<RecordDatabase.Part> parts = new ArrayList<>();
    tree.sample(span.start(), (key, entry, count) -> span.contains(key)
        && (form.isMarker(entry) || parts.add(new RecordDatabase.Part(key, count, count * ((long) key.length + form.dataBytes(entry))))));
    return parts;
  }

  /** What the database must write for the tree, in the order of the keys. */
  Iterator<RecordDatabase.Change> changes() {
    KeyCursor<V> cursor = tree.cursor();
    cursor.seek(new byte[0]);
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return cursor.key() != null;
      }

      @Override
      public RecordDatabase.Change next() {
        V entry = cursor.value();
        var change = new RecordDatabase.Change(cursor.key(), form.isMarker(entry) ? Optional.empty() : Optional.of(form.encode(entry)));
        cursor.next();
        return change;
      }
    };
  }

  /** Takes constant time. */
  Layer<V> copy() {
    return new Layer<>(form, tree.copy(), cleared, sizeBytes);
  }

  private long sizeOf(byte[] key, V entry) {
    return entry == null ? 0 : form.memoryBytes(key, entry);
  }
}
