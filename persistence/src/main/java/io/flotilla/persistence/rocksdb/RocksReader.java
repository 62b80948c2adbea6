package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.RecordDatabase;
import java.util.Arrays;
import org.rocksdb.PerfContext;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/** An open iterator. It is used instead of RocksDB's snapshots, which do not protect files that a range deletion drops. */
final class RocksReader implements RecordDatabase.Reader {
  private final GuardedRocks database;
  private final Slice lowerBound;
  private final Slice upperBound;
  private final ReadOptions options;
  private final RocksIterator iterator;
  private byte[] key;
  private long passedDeletions;

  /**
   * With the bounds, the iterator does not walk over the deleted keys beyond them. A long scan must not fill the cache.
   * Otherwise one job or backup would displace the records that clients read often.
   */
  RocksReader(GuardedRocks database, byte[] start, byte[] end, boolean fillsCache) {
    this.database = database;
    lowerBound = new Slice(start);
    upperBound = new Slice(end);
    options = new ReadOptions().setIterateLowerBound(lowerBound).setIterateUpperBound(upperBound).setFillCache(fillsCache);
    iterator = database.read(rocks -> database.attach(rocks.newIterator(options)));
  }

  @Override
  public void seek(byte[] from) {
    move(() -> iterator.seek(from));
  }

  @Override
  public void seekBefore(byte[] end) {
    move(() -> {
      iterator.seekForPrev(end);
      if (iterator.isValid() && Arrays.equals(iterator.key(), end)) {
        iterator.prev();
      }
    });
  }

  @Override
  public void next() {
    move(iterator::next);
  }

  @Override
  public void previous() {
    move(iterator::prev);
  }

  private void move(Runnable step) {
    key = database.read(rocks -> {
      requireOpen();
      step.run();
      passedDeletions = takeDeletions(rocks.getPerfContext());
      if (iterator.isValid()) {
        return iterator.key();
      }
      iterator.status(); // throws if damage ended the iteration, which otherwise looks like the normal end
      return null;
    });
  }

  /** RocksDB counts them for each thread. */
  private static long takeDeletions(PerfContext counters) {
    long count = counters.getInternalDeleteSkippedCount();
    if (count > 0) {
      counters.reset();
    }
    return count;
  }

  @Override
  public long passedDeletions() {
    return passedDeletions;
  }

  @Override
  public byte[] key() {
    return key;
  }

  @Override
  public byte[] value() {
    return database.read(_ -> {
      requireOpen();
      return iterator.value();
    });
  }

  private void requireOpen() {
    if (!iterator.isOwningHandle()) {
      throw new IllegalStateException("the reader is closed");
    }
  }

  @Override
  public void close() {
    database.release(iterator);
    options.close();
    lowerBound.close();
    upperBound.close();
  }
}
