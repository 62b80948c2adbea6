package io.flotilla.files.namespace;

import io.flotilla.raft.machine.CopyOnWriteTree;
import io.flotilla.raft.machine.SnapshotParts;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;

/** Values by the unsigned bytes of their keys. A missing value is null, because an allocation would cost time. */
interface RowMap<V> {
  V get(byte[] key);

  /** Returns the former value. */
  V put(byte[] key, V value);

  /** Returns the former value. */
  V remove(byte[] key);

  /** Passes rows from this key on to the visitor, until it returns false. The visitor must not use any map. */
  void scan(byte[] from, BiPredicate<byte[], V> visitor);

  /** Passes all rows to a snapshot, as they are now. It gets none that are on disk. */
  <P> void addTo(SnapshotParts<P> snapshot, BiFunction<byte[], V, P> partOf);

  /** A map that stays in the heap. */
  record InHeap<V>(CopyOnWriteTree<V> tree) implements RowMap<V> {
    InHeap() {
      this(new CopyOnWriteTree<>());
    }

    @Override
    public V get(byte[] key) {
      return tree.get(key);
    }

    @Override
    public V put(byte[] key, V value) {
      return tree.put(key, value);
    }

    @Override
    public V remove(byte[] key) {
      return tree.remove(key);
    }

    @Override
    public void scan(byte[] from, BiPredicate<byte[], V> visitor) {
      tree.scan(from, visitor);
    }

    @Override
    public <P> void addTo(SnapshotParts<P> snapshot, BiFunction<byte[], V, P> partOf) {
      snapshot.addAll(tree.view(), partOf);
    }
  }
}
