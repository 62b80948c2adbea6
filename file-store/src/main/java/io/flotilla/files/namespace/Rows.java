package io.flotilla.files.namespace;

import io.flotilla.codec.Since;
import io.flotilla.raft.machine.SnapshotParts;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** One sorted collection of the namespace. It keeps account of its size, and of the rows that end at a certain time. */
final class Rows<V> {
  /** The deadline of a row that does not end. */
  static final long NEVER = 0;
  /** A deadline that has always passed. */
  static final long AT_ONCE = -1;

  /** Otherwise one alarm could stall the group. The next alarm continues. */
  private static final int MAX_DUE = 5_000;
  private static final int ROW_BYTES = 32;
  private static final int DEADLINE_BYTES = 100;

  record Row<V>(byte[] key, V value) {}

  /** {@code firstDeadline} is the lowest key of the index of deadlines. So an alarm is known without the disk. */
  @Since(3)
  record Totals(long count, long sizeBytes, Optional<byte[]> firstDeadline) {}

  private final RowMap<V> values;
  /** Its keys are a time, followed by the key of a row. */
  private final RowMap<byte[]> deadlines;
  private final ToLongFunction<V> bytesOf;
  private final ToLongFunction<V> deadlineOf;
  private long count;
  private long sizeBytes;
  private Optional<byte[]> firstDeadline = Optional.empty();

  /** A collection in the heap. */
  Rows(ToLongFunction<V> bytesOf, ToLongFunction<V> deadlineOf) {
    this(new RowMap.InHeap<>(), new RowMap.InHeap<>(), bytesOf, deadlineOf);
  }

  Rows(RowMap<V> values, RowMap<byte[]> deadlines, ToLongFunction<V> bytesOf, ToLongFunction<V> deadlineOf) {
    this.values = values;
    this.deadlines = deadlines;
    this.bytesOf = bytesOf;
    this.deadlineOf = deadlineOf;
  }

  Optional<V> get(byte[] key) {
    return Optional.ofNullable(values.get(key));
  }

  /** Returns the former value. */
  Optional<V> put(byte[] key, V value) {
    Optional<V> former = forget(key, values.put(key, value));
    count++;
    sizeBytes += sizeOf(key, value);
    deadline(key, value).ifPresent(this::addDeadline);
    return former;
  }

  Optional<V> remove(byte[] key) {
    return forget(key, values.remove(key));
  }

  private Optional<V> forget(byte[] key, V valueOrNull) {
    if (valueOrNull != null) {
      count--;
      sizeBytes -= sizeOf(key, valueOrNull);
      deadline(key, valueOrNull).ifPresent(this::removeDeadline);
    }
    return Optional.ofNullable(valueOrNull);
  }

  private long sizeOf(byte[] key, V value) {
    return ROW_BYTES + key.length + bytesOf.applyAsLong(value)
        + (deadlineOf.applyAsLong(value) == NEVER ? 0 : DEADLINE_BYTES);
  }

  /** With its sign inverted, a negative time sorts first. */
  private Optional<byte[]> deadline(byte[] key, V value) {
    long timeMillis = deadlineOf.applyAsLong(value);
    return timeMillis == NEVER
        ? Optional.empty()
        : Optional.of(KeyBytes.join(KeyBytes.of(timeMillis ^ Long.MIN_VALUE), key));
  }

  private static long timeOf(byte[] deadline) {
    return ByteBuffer.wrap(deadline).getLong() ^ Long.MIN_VALUE;
  }

  private void addDeadline(byte[] deadline) {
    var _ = deadlines.put(deadline, KeyBytes.NONE);
    if (firstDeadline.isEmpty() || Arrays.compareUnsigned(deadline, firstDeadline.get()) < 0) {
      firstDeadline = Optional.of(deadline);
    }
  }

  private void removeDeadline(byte[] deadline) {
    var _ = deadlines.remove(deadline);
    if (Arrays.equals(deadline, firstDeadline.orElseThrow())) {
      firstDeadline = deadlinesFrom(deadline, Long.MAX_VALUE, 1).stream().findFirst();
    }
  }

  private List<byte[]> deadlinesFrom(byte[] from, long upToMillis, int most) {
    List<byte[]> found = new ArrayList<>();
    deadlines.scan(from, (deadline, _) -> timeOf(deadline) <= upToMillis && found.add(deadline) && found.size() < most);
    return found;
  }

  /** The first rows with this prefix, from the key {@code from} on. That key must not be below the prefix. */
  List<Row<V>> page(byte[] prefix, byte[] from, int maxRows) {
    return pageWhile(from, maxRows, key -> KeyBytes.startsWith(key, prefix));
  }

  List<Row<V>> pageWhile(byte[] from, int maxRows, Predicate<byte[]> takes) {
    List<Row<V>> rows = new ArrayList<>();
    if (maxRows > 0 && count > 0) {
      values.scan(from, (key, value) -> takes.test(key) && rows.add(new Row<>(key, value)) && rows.size() < maxRows);
    }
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
    return due(timeMillis, MAX_DUE);
  }

  List<Row<V>> due(long timeMillis, int maxRows) {
    if (nextDeadlineMillis() > timeMillis) {
      return List.of();
    }
    return deadlinesFrom(firstDeadline.orElseThrow(), timeMillis, maxRows).stream()
        .map(deadline -> Arrays.copyOfRange(deadline, Long.BYTES, deadline.length))
        .map(key -> new Row<>(key, values.get(key))).toList();
  }

  /** {@code Long.MAX_VALUE} if no row ends. */
  long nextDeadlineMillis() {
    return firstDeadline.isEmpty() ? Long.MAX_VALUE : timeOf(firstDeadline.get());
  }

  long count() {
    return count;
  }

  /** The memory that the rows would take in the heap. It is equal on all replicas. */
  long sizeBytes() {
    return sizeBytes;
  }

  <P> void addTo(SnapshotParts<P> snapshot, BiFunction<byte[], V, P> partOf) {
    values.addTo(snapshot, partOf);
  }

  Totals totals() {
    return new Totals(count, sizeBytes, firstDeadline);
  }

  void restore(Totals totals) {
    count = totals.count;
    sizeBytes = totals.sizeBytes;
    firstDeadline = totals.firstDeadline;
  }
}
