package io.flotilla.kv.store;

import io.flotilla.persistence.RecordDatabase;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The records of a store at one moment. It keeps their files on the disk until it is closed.
 *
 * @param layers the newest first
 */
record RecordsView(List<Layer> layers, Optional<RecordDatabase.Reader> database) implements AutoCloseable {
  /** Passes the records of the span to the visitor, until it returns false. */
  void scan(Span span, MergedScan.Direction direction, BiPredicate<byte[], Versioned> visitor) {
    new MergedScan(layers, database, span, direction).run(visitor);
  }

  long treeBytes() {
    return layers.stream().mapToLong(Layer::sizeBytes).sum();
  }

  @Override
  public void close() {
    database.ifPresent(RecordDatabase.Reader::close);
  }
}
