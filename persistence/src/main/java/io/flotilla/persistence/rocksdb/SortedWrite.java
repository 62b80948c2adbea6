package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.RecordDatabase.Change;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/**
 * Writes the changes of one spill in batches. Those above all keys of the database, the <em>tail</em>, get tables of their own. No
 * other table overlaps these, so compactions only move them. All values of etcd's keys are in the tail, and so are the records of a
 * time series. Not thread-safe.
 */
final class SortedWrite {
  /** The encoded records of one batch are in the heap together. */
  private static final int BATCH_BYTES = 1 << 20;
  /** A table that is never rewritten must not be small. Otherwise a database would have more and more files. */
  private static final int MIN_TAIL_BYTES = 4 << 20;
  /** The objects of a change. */
  private static final int OVERHEAD_BYTES = 64;

  private enum Place { BEFORE_TAIL, START_OF_TAIL, TAIL }

  private final RocksRecordDatabase database;
  private final byte[] highestKey;
  private final List<Change> batch = new ArrayList<>();
  private long batchBytes;
  private Place place = Place.BEFORE_TAIL;

  SortedWrite(RocksRecordDatabase database, byte[] highestKey) {
    this.database = database;
    this.highestKey = highestKey;
  }

  void write(Iterator<Change> changes) throws IOException {
    while (changes.hasNext()) {
      add(changes.next());
    }
    writeBatch();
  }

  private void add(Change change) throws IOException {
    if (place == Place.BEFORE_TAIL && Arrays.compareUnsigned(change.key(), highestKey) > 0) {
      writeBatch();
      place = Place.START_OF_TAIL;
    }
    batch.add(change);
    batchBytes += sizeOf(change);
    if (place == Place.START_OF_TAIL && batchBytes >= MIN_TAIL_BYTES) {
      database.flush();
      place = Place.TAIL;
    }
    if (place != Place.START_OF_TAIL && batchBytes >= BATCH_BYTES) {
      writeBatch();
    }
  }

  static long sizeOf(Change change) {
    return (long) OVERHEAD_BYTES + change.key().length + (change.value().isPresent() ? change.value().get().length : 0);
  }

  private void writeBatch() throws IOException {
    database.write(batch);
    batch.clear();
    batchBytes = 0;
  }
}
