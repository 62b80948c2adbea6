package io.flotilla.raft.machine;

import io.flotilla.persistence.KeyCursor;
import java.util.Arrays;
import java.util.function.BiPredicate;

/**
 * A B+ tree from byte strings (in unsigned order) to values, with immutable views that take constant time to create. Each node belongs to the
 * generation in which it was created, and {@link #view} starts a new generation. A write changes nodes of the current generation in place. It
 * copies older nodes first, because a view may use them. So between two views each node is copied at most once.
 *
 * <p>A persistent map would copy a path at each write; decision 0020 compares the two. Only one thread may use the tree. A view may be passed to
 * another thread in any way that makes earlier writes visible there.
 *
 * <p>A node has up to {@value #CAPACITY} entries. If it becomes less than a quarter full, it is merged with a neighbour, provided that the result
 * is at most three quarters full. So a node can be small, but two small nodes are never neighbours.
 */
public final class CopyOnWriteTree<V> {
  static final int CAPACITY = 64;
  private static final int SMALL = CAPACITY / 4;
  private static final int FITS = CAPACITY * 3 / 4;

  private long generation;
  private Node<V> root = new Node<>(generation, true);
  private long count;

  /** The tree at the moment when the view was created. */
  public record View<V>(Node<V> root, long count) {}

  /**
   * A leaf or a branch. The values of a branch are its child nodes. Child i has the keys from {@code keys[i]} (inclusive) to {@code keys[i + 1]}
   * (exclusive). {@code keys[0]} of a branch is never used.
   */
  static final class Node<V> {
    final long generation;
    final boolean leaf;
    int size;
    final byte[][] keys;
    final Object[] values;

    Node(long generation, boolean leaf) {
      this(generation, leaf, 0, new byte[CAPACITY][], new Object[CAPACITY]);
    }

    Node(long generation, boolean leaf, int size, byte[][] keys, Object[] values) {
      this.generation = generation;
      this.leaf = leaf;
      this.size = size;
      this.keys = keys;
      this.values = values;
    }

    Node<V> copyFor(long newGeneration) {
      return new Node<>(newGeneration, leaf, size, keys.clone(), values.clone());
    }

    @SuppressWarnings("unchecked") // The values of a branch are nodes.
    Node<V> child(int index) {
      return (Node<V>) values[index];
    }

    @SuppressWarnings("unchecked") // The values of a leaf are of type V.
    V value(int index) {
      return (V) values[index];
    }

    /** The index of the key, or {@code -(insertion point) - 1} if it does not exist. */
    int find(byte[] key) {
      return search(key, 0);
    }

    int childFor(byte[] key) {
      int found = search(key, 1);
      return found >= 0 ? found : -found - 2;
    }

    private int search(byte[] key, int from) {
      int low = from;
      int high = size - 1;
      while (low <= high) {
        int middle = (low + high) >>> 1;
        int order = Arrays.compareUnsigned(keys[middle], key);
        if (order == 0) {
          return middle;
        }
        if (order < 0) {
          low = middle + 1;
        } else {
          high = middle - 1;
        }
      }
      return -low - 1;
    }

    void insert(int index, byte[] key, Object value) {
      System.arraycopy(keys, index, keys, index + 1, size - index);
      System.arraycopy(values, index, values, index + 1, size - index);
      keys[index] = key;
      values[index] = value;
      size++;
    }

    void delete(int index) {
      size--;
      System.arraycopy(keys, index + 1, keys, index, size - index);
      System.arraycopy(values, index + 1, values, index, size - index);
      keys[size] = null;
      values[size] = null;
    }

    /** Moves all entries from index {@code at} on to a new node. */
    Node<V> split(int at) {
      Node<V> right = new Node<>(generation, leaf);
      right.size = size - at;
      System.arraycopy(keys, at, right.keys, 0, right.size);
      System.arraycopy(values, at, right.values, 0, right.size);
      Arrays.fill(keys, at, size, null);
      Arrays.fill(values, at, size, null);
      size = at;
      return right;
    }

    void takeAll(Node<V> right, byte[] rightLowest) {
      System.arraycopy(right.keys, 0, keys, size, right.size);
      System.arraycopy(right.values, 0, values, size, right.size);
      if (!leaf) {
        keys[size] = rightLowest; // right.keys[0] was never used and may be wrong.
      }
      size += right.size;
    }
  }

  public long count() {
    return count;
  }

  public View<V> view() {
    generation++;
    return new View<>(root, count);
  }

  /** A tree with the same entries, which changes independently of this one. Takes constant time. */
  public CopyOnWriteTree<V> copy() {
    CopyOnWriteTree<V> copy = new CopyOnWriteTree<>();
    copy.generation = ++generation;
    copy.root = root;
    copy.count = count;
    return copy;
  }

  /** A cursor, which must not be used after the tree has changed. */
  public KeyCursor<V> cursor() {
    return new TreeCursor<>(root);
  }

  public V get(byte[] key) {
    return get(root, key);
  }

  /** The value of the key in a view, or null. */
  public static <V> V get(View<V> view, byte[] key) {
    return get(view.root, key);
  }

  private static <V> V get(Node<V> top, byte[] key) {
    Node<V> node = top;
    while (!node.leaf) {
      node = node.child(node.childFor(key));
    }
    int found = node.find(key);
    return found < 0 ? null : node.value(found);
  }

  /** Sets the value and returns the previous one, or null. */
  public V put(byte[] key, V value) {
    root = own(root);
    if (root.size == CAPACITY) {
      Node<V> above = new Node<>(generation, false);
      above.insert(0, root.keys[0], root);
      splitChild(above, 0, key);
      root = above;
    }
    Node<V> node = root;
    while (!node.leaf) {
      int index = node.childFor(key);
      Node<V> child = ownChild(node, index);
      if (child.size == CAPACITY) {
        child = splitChild(node, index, key);
      }
      node = child;
    }
    int found = node.find(key);
    if (found >= 0) {
      V former = node.value(found);
      node.values[found] = value;
      return former;
    }
    node.insert(-found - 1, key, value);
    count++;
    return null;
  }

  /** Removes the key and returns its value, or null. */
  public V remove(byte[] key) {
    if (get(key) == null) {
      return null; // Returns early, so that no node is copied.
    }
    root = own(root);
    V former = remove(root, key);
    while (!root.leaf && root.size == 1) {
      root = root.child(0);
    }
    count--;
    return former;
  }

  /** Passes entries from the key {@code from} on to the visitor, in key order, until it returns false. */
  public void scan(byte[] from, BiPredicate<byte[], V> visitor) {
    scan(root, from, visitor);
  }

  /** Receives one entry, which stands for {@code count} adjacent entries. Returns whether it takes more. */
  public interface Sampler<V> {
    boolean visit(byte[] key, V value, int count);
  }

  /** Passes one entry of each leaf to the visitor, in key order from {@code from} on, until it returns false. */
  public void sample(byte[] from, Sampler<V> visitor) {
    sample(root, from, visitor);
  }

  private static <V> boolean sample(Node<V> node, byte[] from, Sampler<V> visitor) {
    if (node.leaf) {
      int found = node.find(from);
      int first = found >= 0 ? found : -found - 1;
      return first == node.size || visitor.visit(node.keys[first], node.value(first), node.size - first);
    }
    for (int i = node.childFor(from); i < node.size; i++) {
      if (!sample(node.child(i), from, visitor)) {
        return false;
      }
    }
    return true;
  }

  /** Passes all entries of a view to the visitor, in key order, until it returns false. */
  public static <V> void scan(View<V> view, BiPredicate<byte[], V> visitor) {
    scan(view, new byte[0], visitor);
  }

  /** The same from this key on. */
  public static <V> void scan(View<V> view, byte[] from, BiPredicate<byte[], V> visitor) {
    scan(view.root, from, visitor);
  }

  private static <V> boolean scan(Node<V> node, byte[] from, BiPredicate<byte[], V> visitor) {
    if (!node.leaf) {
      for (int i = node.childFor(from); i < node.size; i++) {
        if (!scan(node.child(i), from, visitor)) {
          return false;
        }
      }
      return true;
    }
    int found = node.find(from);
    for (int i = found >= 0 ? found : -found - 1; i < node.size; i++) {
      if (!visitor.test(node.keys[i], node.value(i))) {
        return false;
      }
    }
    return true;
  }

  /** Splits a full child into two and returns the one that the key belongs to. */
  private Node<V> splitChild(Node<V> parent, int index, byte[] key) {
    Node<V> left = parent.child(index);
    // If keys arrive in order, as from a snapshot, splitting in the middle would leave all nodes half full. So a new last key gets its own node.
    boolean beyondAll = index == parent.size - 1 && Arrays.compareUnsigned(key, left.keys[CAPACITY - 1]) > 0;
    Node<V> right = left.split(beyondAll ? CAPACITY - 1 : CAPACITY / 2);
    parent.insert(index + 1, right.keys[0], right);
    return Arrays.compareUnsigned(key, right.keys[0]) < 0 ? left : right;
  }

  private V remove(Node<V> node, byte[] key) {
    if (node.leaf) {
      int found = node.find(key);
      V former = node.value(found);
      node.delete(found);
      return former;
    }
    int index = node.childFor(key);
    Node<V> child = ownChild(node, index);
    V former = remove(child, key);
    if (child.size < SMALL) {
      joinNeighbour(node, index);
    }
    return former;
  }

  private void joinNeighbour(Node<V> parent, int index) {
    if (parent.size == 1) {
      return;
    }
    int left = index == 0 ? 0 : index - 1;
    if (parent.child(left).size + parent.child(left + 1).size <= FITS) {
      ownChild(parent, left).takeAll(parent.child(left + 1), parent.keys[left + 1]);
      parent.delete(left + 1);
    } else if (parent.child(index).size == 0) {
      parent.delete(index);
    }
  }

  private Node<V> ownChild(Node<V> parent, int index) {
    Node<V> child = own(parent.child(index));
    parent.values[index] = child;
    return child;
  }

  private Node<V> own(Node<V> node) {
    return node.generation == generation ? node : node.copyFor(generation);
  }
}
