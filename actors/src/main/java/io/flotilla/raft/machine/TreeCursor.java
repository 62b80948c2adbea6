package io.flotilla.raft.machine;

import io.flotilla.persistence.KeyCursor;
import io.flotilla.raft.machine.CopyOnWriteTree.Node;

/** A position in a {@link CopyOnWriteTree}. At the end of a leaf, it searches from the root again, and so needs no stack. */
final class TreeCursor<V> implements KeyCursor<V> {
  private final Node<V> root;
  /** Null if the cursor is at no key. */
  private Node<V> leaf;
  private int index;

  TreeCursor(Node<V> root) {
    this.root = root;
  }

  @Override
  public void seek(byte[] key) {
    findFrom(root, key, 0);
  }

  @Override
  public void seekBefore(byte[] key) {
    findBefore(root, key);
  }

  @Override
  public void next() {
    if (++index == leaf.size) {
      findFrom(root, leaf.keys[index - 1], 1);
    }
  }

  @Override
  public void previous() {
    if (--index < 0) {
      findBefore(root, leaf.keys[0]);
    }
  }

  @Override
  public byte[] key() {
    return leaf == null ? null : leaf.keys[index];
  }

  @Override
  public V value() {
    return leaf.value(index);
  }

  /** {@code skipped} is 1 to pass over the key itself, and otherwise 0. */
  private boolean findFrom(Node<V> node, byte[] key, int skipped) {
    if (node.leaf) {
      int found = node.find(key);
      return moveTo(node, found >= 0 ? found + skipped : -found - 1);
    }
    for (int i = node.childFor(key); i < node.size; i++) {
      if (findFrom(node.child(i), key, skipped)) {
        return true;
      }
    }
    return moveTo(node, -1);
  }

  private boolean findBefore(Node<V> node, byte[] key) {
    if (node.leaf) {
      int found = node.find(key);
      return moveTo(node, (found >= 0 ? found : -found - 1) - 1);
    }
    for (int i = Math.min(node.childFor(key), node.size - 1); i >= 0; i--) {
      if (findBefore(node.child(i), key)) {
        return true;
      }
    }
    return moveTo(node, -1);
  }

  /** Returns whether the node has such an entry. */
  private boolean moveTo(Node<V> node, int at) {
    leaf = at >= 0 && at < node.size ? node : null;
    index = at;
    return leaf != null;
  }
}
