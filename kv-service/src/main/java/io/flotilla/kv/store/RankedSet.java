package io.flotilla.kv.store;

import java.util.AbstractCollection;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.Spliterator;
import java.util.Spliterators;

/**
 * A sorted set that finds an element's rank in logarithmic time. A {@code TreeSet} would count the elements before it. This is a
 * weight-balanced tree, with the parameters of Hirai and Yamamoto (2011). Not thread-safe.
 */
final class RankedSet<T> extends AbstractCollection<T> {
  /** A subtree may weigh at most this many times as much as its sibling. */
  private static final int DELTA = 3;
  /** Decides between a single and a double rotation. */
  private static final int GAMMA = 2;

  /** An empty subtree is null. */
  private record Node<T>(Node<T> left, T element, Node<T> right, int size) {
    Node(Node<T> left, T element, Node<T> right) {
      this(left, element, right, sizeOf(left) + 1 + sizeOf(right));
    }
  }

  private final Comparator<T> order;
  private Node<T> root;

  RankedSet(Comparator<T> order) {
    this.order = order;
  }

  @Override
  public int size() {
    return sizeOf(root);
  }

  /** The number of smaller elements. */
  int rankOf(T element) {
    int rank = 0;
    Node<T> node = root;
    while (node != null) {
      if (order.compare(node.element, element) < 0) {
        rank += weightOf(node.left);
        node = node.right;
      } else {
        node = node.left;
      }
    }
    return rank;
  }

  /** The set must not be empty. */
  T first() {
    return firstOf(root);
  }

  /** The set must not be empty. */
  T last() {
    Node<T> node = root;
    while (node.right != null) {
      node = node.right;
    }
    return node.element;
  }

  /** Replaces an equal element. */
  void put(T element) {
    root = with(root, element);
  }

  void delete(T element) {
    root = without(root, element);
  }

  private Node<T> with(Node<T> node, T element) {
    if (node == null) {
      return new Node<>(null, element, null);
    }
    int side = order.compare(element, node.element);
    if (side == 0) {
      return new Node<>(node.left, element, node.right);
    }
    return side < 0 ? balanced(with(node.left, element), node.element, node.right)
        : balanced(node.left, node.element, with(node.right, element));
  }

  private Node<T> without(Node<T> node, T element) {
    if (node == null) {
      return null;
    }
    int side = order.compare(element, node.element);
    if (side != 0) {
      return side < 0 ? balanced(without(node.left, element), node.element, node.right)
          : balanced(node.left, node.element, without(node.right, element));
    }
    if (node.right == null) {
      return node.left;
    }
    T successor = firstOf(node.right);
    return balanced(node.left, successor, without(node.right, successor));
  }

  /** The subtrees must have been in balance before one of them gained or lost an element. */
  private static <T> Node<T> balanced(Node<T> left, T element, Node<T> right) {
    if (weightOf(right) > DELTA * weightOf(left)) {
      Node<T> inner = right.left;
      return weightOf(inner) < GAMMA * weightOf(right.right)
          ? new Node<>(new Node<>(left, element, inner), right.element, right.right)
          : new Node<>(new Node<>(left, element, inner.left), inner.element, new Node<>(inner.right, right.element, right.right));
    }
    if (weightOf(left) > DELTA * weightOf(right)) {
      Node<T> inner = left.right;
      return weightOf(inner) < GAMMA * weightOf(left.left)
          ? new Node<>(left.left, left.element, new Node<>(inner, element, right))
          : new Node<>(new Node<>(left.left, left.element, inner.left), inner.element, new Node<>(inner.right, element, right));
    }
    return new Node<>(left, element, right);
  }

  private static <T> T firstOf(Node<T> node) {
    return node.left == null ? node.element : firstOf(node.left);
  }

  private static int sizeOf(Node<?> node) {
    return node == null ? 0 : node.size;
  }

  private static int weightOf(Node<?> node) {
    return sizeOf(node) + 1;
  }

  @Override
  public Iterator<T> iterator() {
    return new InOrder<>(root);
  }

  @Override
  public Spliterator<T> spliterator() {
    return Spliterators.spliterator(this, Spliterator.ORDERED);
  }

  private static final class InOrder<T> implements Iterator<T> {
    private final Deque<Node<T>> path = new ArrayDeque<>();

    InOrder(Node<T> root) {
      descend(root);
    }

    private void descend(Node<T> from) {
      for (Node<T> node = from; node != null; node = node.left) {
        path.push(node);
      }
    }

    @Override
    public boolean hasNext() {
      return !path.isEmpty();
    }

    @Override
    public T next() {
      Node<T> node = path.pop();
      descend(node.right);
      return node.element;
    }
  }
}
