package io.flotilla.simulation.world;

import io.flotilla.persistence.CompactionStep;
import io.flotilla.persistence.KeyCursor;
import io.flotilla.persistence.RecordDatabase;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.raft.machine.CopyOnWriteTree;
import io.flotilla.simulation.world.SimulatedRecords.Step;
import java.io.IOError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;

/** The working database of one replica: a sorted map. {@link SimulatedRecords} decides how long its calls take, and which fail. */
final class SimulatedDatabase implements RecordDatabase {
  private static final int KEYS_PER_PART = 4;

  private final SimulatedRecords disk;
  private final String persistenceId;
  private final CopyOnWriteTree<byte[]> records;
  private long sizeBytes;
  private int readers;
  private boolean isClosed;

  SimulatedDatabase(SimulatedRecords disk, String persistenceId, CopyOnWriteTree<byte[]> records) {
    this.disk = disk;
    this.persistenceId = persistenceId;
    this.records = records;
    measure();
  }

  String persistenceId() {
    return persistenceId;
  }

  /** The number of readers that are open. */
  int readers() {
    return readers;
  }

  @Override
  public byte[] get(byte[] key) {
    onRead();
    byte[] value = records.get(key);
    return value == null ? null : value.clone();
  }

  @Override
  public Reader read(byte[] start, byte[] end) {
    onRead();
    readers++;
    return new BoundedReader(records.copy().cursor(), start, end);
  }

  @Override
  public List<Part> parts(byte[] start, byte[] end) {
    onRead();
    List<Part> parts = new ArrayList<>();
    forEach(start, end, (key, value) -> {
      Part part = parts.isEmpty() || parts.getLast().keys() == KEYS_PER_PART ? new Part(key, 0, 0) : parts.removeLast();
      parts.add(new Part(part.first(), part.keys() + 1, part.sizeBytes() + key.length + value.length));
    });
    return parts.stream().flatMap(part -> distort(part).stream()).toList();
  }

  /**
   * RocksDB leaves out small parts, counts deleted keys, and may know no number of keys. The error depends on the key, so that a
   * range gets the same estimate each time. On average, the estimates are right.
   */
  private static Optional<Part> distort(Part exact) {
    return switch (new SplittableRandom(Arrays.hashCode(exact.first())).nextInt(4)) {
      case 0 -> Optional.empty();
      case 1 -> Optional.of(new Part(exact.first(), 0, exact.sizeBytes()));
      case 2 -> Optional.of(new Part(exact.first(), 3 * exact.keys(), 2 * exact.sizeBytes()));
      default -> Optional.of(exact);
    };
  }

  private void onRead() {
    requireOpen();
    disk.onRead();
  }

  private void requireOpen() {
    if (isClosed) {
      throw new IOError(closed());
    }
  }

  @Override
  public void clear(byte[] start, byte[] end) throws IOException {
    List<Runnable> deletions = new ArrayList<>();
    forEach(start, end, (key, _) -> deletions.add(() -> records.remove(key)));
    perform(Step.CLEAR, deletions);
  }

  @Override
  public void write(List<Change> changes) throws IOException {
    perform(Step.WRITE, changes.stream().<Runnable>map(change -> () -> apply(change)).toList());
  }

  private void apply(Change change) {
    byte[] _ = change.value().isPresent() ? records.put(change.key(), change.value().get()) : records.remove(change.key());
  }

  /** The map keeps no deleted record. */
  @Override
  public CompactionStep compact() {
    return CompactionStep.FINISHED;
  }

  @Override
  public SnapshotFiles checkpoint() throws IOException {
    perform(Step.CHECKPOINT, List.of());
    measure();
    return disk.checkpoint(persistenceId, records.copy());
  }

  private void perform(Step step, List<Runnable> changes) throws IOException {
    disk.spill(step, changes);
    if (isClosed) {
      throw closed();
    }
  }

  private IOException closed() {
    return SimulatedRecords.misuse("the database of " + persistenceId + " is closed");
  }

  private void forEach(byte[] start, byte[] end, BiConsumer<byte[], byte[]> visitor) {
    KeyCursor<byte[]> cursor = records.cursor();
    for (cursor.seek(start); cursor.key() != null && Arrays.compareUnsigned(cursor.key(), end) < 0; cursor.next()) {
      visitor.accept(cursor.key(), cursor.value());
    }
  }

  private void measure() {
    sizeBytes = 0;
    records.scan(new byte[0], (key, value) -> (sizeBytes += key.length + value.length) >= 0);
  }

  @Override
  public long sizeBytes() {
    return sizeBytes;
  }

  @Override
  public void close() {
    isClosed = true;
    disk.onClosed(this);
  }

  private final class BoundedReader implements Reader {
    private final KeyCursor<byte[]> cursor;
    private final byte[] start;
    private final byte[] end;

    BoundedReader(KeyCursor<byte[]> cursor, byte[] start, byte[] end) {
      this.cursor = cursor;
      this.start = start;
      this.end = end;
    }

    @Override
    public void seek(byte[] key) {
      onRead();
      cursor.seek(Arrays.compareUnsigned(key, start) < 0 ? start : key);
    }

    @Override
    public void seekBefore(byte[] key) {
      onRead();
      cursor.seekBefore(Arrays.compareUnsigned(key, end) > 0 ? end : key);
    }

    @Override
    public void next() {
      requireOpen();
      cursor.next();
    }

    @Override
    public void previous() {
      requireOpen();
      cursor.previous();
    }

    /** The map keeps no deleted keys. It claims many after some moves, so that scans use their gaps. */
    @Override
    public long passedDeletions() {
      return Arrays.hashCode(key()) % 2 == 0 ? Integer.MAX_VALUE : 0;
    }

    @Override
    public byte[] key() {
      byte[] key = cursor.key();
      return key != null && Arrays.compareUnsigned(key, start) >= 0 && Arrays.compareUnsigned(key, end) < 0 ? key : null;
    }

    @Override
    public byte[] value() {
      requireOpen();
      return cursor.value();
    }

    @Override
    public void close() {
      readers--;
    }
  }
}
