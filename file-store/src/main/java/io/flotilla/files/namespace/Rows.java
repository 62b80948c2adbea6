package io.flotilla.files.namespace;

import io.flotilla.raft.machine.CopyOnWriteTree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/** One sorted collection of the namespace. It keeps account of its memory, and of the rows that end at a certain time. */
final class Rows<V> {
  /** The deadline of a row that does not end. */
  static final long NEVER = 0;

  /** Otherwise one alarm could stall the group. The next alarm continues. */
  private static final int MAX_DUE = 5_000;
  private static final int ROW_BYTES = 32;
  private static final int DEADLINE_BYTES = 100;

  record Row<V>(byte[] key, V value) {}

  private record Deadline(long timeMillis, byte[] key) {}

  private final CopyOnWriteTree<V> tree = new CopyOnWriteTree<>();
  private final NavigableSet<Deadline> deadlines =
      new TreeSet<>(Comparator.comparingLong(Deadline::timeMillis).thenComparing(Deadline::key, Arrays::compareUnsigned));
  private final ToLongFunction<V> bytesOf;
  private final ToLongFunction<V> deadlineOf;
  private long rowBytes;

  Rows(ToLongFunction<V> bytesOf, ToLongFunction<V> deadlineOf) {
    this.bytesOf = bytesOf;
    this.deadlineOf = deadlineOf;
  }

  Optional<V> get(byte[] key) {
    return Optional.ofNullable(tree.get(key));
  }

  /** Returns the former value. */
  Optional<V> put(byte[] key, V value) {
    Optional<V> former = forget(key, tree.put(key, value));
    rowBytes += ROW_BYTES + key.length + bytesOf.applyAsLong(value);
    deadline(key, value).ifPresent(deadlines::add);
    return former;
  }

  Optional<V> remove(byte[] key) {
    return forget(key, tree.remove(key));
  }

  private Optional<V> forget(byte[] key, V valueOrNull) {
    if (valueOrNull != null) {
      rowBytes -= ROW_BYTES + key.length + bytesOf.applyAsLong(valueOrNull);
      deadline(key, valueOrNull).ifPresent(deadlines::remove);
    }
    return Optional.ofNullable(valueOrNull);
  }

  private Optional<Deadline> deadline(byte[] key, V value) {
    long timeMillis = deadlineOf.applyAsLong(value);
    return timeMillis == NEVER ? Optional.empty() : Optional.of(new Deadline(timeMillis, key));
  }

  /** The first rows with this prefix, from the key {@code from} on. That key must not be below the prefix. */
  List<Row<V>> page(byte[] prefix, byte[] from, int maxRows) {
    List<Row<V>> rows = new ArrayList<>();
    tree.scan(from, (key, value) -> rows.size() < maxRows && KeyBytes.startsWith(key, prefix) && rows.add(new Row<>(key, value)));
    return rows;
  }

  Optional<Row<V>> first(byte[] prefix, byte[] from) {
    List<Row<V>> rows = page(prefix, from, 1);
    return rows.isEmpty() ? Optional.empty() : Optional.of(rows.getFirst());
  }

  List<Row<V>> allWith(byte[] prefix) {
    return page(prefix, prefix, Integer.MAX_VALUE);
  }

  /** Some of the rows whose time has come. */
  List<Row<V>> due(long timeMillis) {
    return deadlines.stream().takeWhile(deadline -> deadline.timeMillis <= timeMillis).limit(MAX_DUE)
        .map(deadline -> new Row<>(deadline.key, tree.get(deadline.key))).toList();
  }

  /** {@code Long.MAX_VALUE} if no row ends. */
  long nextDeadlineMillis() {
    return deadlines.isEmpty() ? Long.MAX_VALUE : deadlines.first().timeMillis;
  }

  long count() {
    return tree.count();
  }

  long sizeBytes() {
    return rowBytes + (long) DEADLINE_BYTES * deadlines.size();
  }

  CopyOnWriteTree.View<V> view() {
    return tree.view();
  }
}
