package io.flotilla.raft.machine.layers;

import io.flotilla.persistence.RecordDatabase;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.PartWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** The records of a store at one moment. It keeps their files on the disk until it is closed. */
public final class RecordsView<V> implements AutoCloseable {
  private final RecordForm<V> form;
  /** The newest first. */
  private final List<Layer<V>> layers;
  private final Optional<RecordDatabase.Reader> database;
  private final ViewGaps gaps;

  RecordsView(RecordForm<V> form, List<Layer<V>> layers, Optional<RecordDatabase.Reader> database, ViewGaps gaps) {
    this.form = form;
    this.layers = layers;
    this.database = database;
    this.gaps = gaps;
  }

  /** Passes the records of the span to the visitor, until it returns false. */
  public void scan(Span span, MergedScan.Direction direction, BiPredicate<byte[], V> visitor) {
    MergedScan<V> scan = open(span, direction);
    while (scan.key() != null && visitor.test(scan.key(), scan.record())) {
      scan.next();
    }
  }

  /** Begins a scan at the first record of the span. A view has only one scan at a time. */
  public MergedScan<V> open(Span span, MergedScan.Direction direction) {
    return new MergedScan<>(form, layers, database, span, direction, gaps);
  }

  /** The same bytes for the same records, wherever they are. */
  SnapshotContent contentOf(Span span) {
    return PartWriter.content(out -> {
      for (MergedScan<V> scan = open(span, MergedScan.Direction.UP); scan.key() != null; scan.next()) {
        out.write(scan.key(), form.encode(scan.record()));
      }
    });
  }

  /** The entry of the key in the newest layer, or null. */
  public V newestEntry(byte[] key) {
    return layers.getFirst().find(key);
  }

  public long treeBytes() {
    return layers.stream().mapToLong(Layer::sizeBytes).sum();
  }

  @Override
  public void close() {
    database.ifPresent(RecordDatabase.Reader::close);
  }
}
