package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.CorruptedDataException;
import java.io.IOError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** A RocksDB with records that cannot be used after it is closed, which would crash the JVM. Thread-safe. */
final class GuardedRocks {
  @FunctionalInterface
  interface Call<T> {
    T run(RocksDB rocks) throws RocksDBException;
  }

  private final RocksDB rocks;
  private final Path folder;
  /** Shared by all calls. {@link #close} takes it exclusively. */
  private final ReadWriteLock inUse = new ReentrantReadWriteLock();
  /** They must be closed before the database. */
  private final Set<AbstractNativeReference> dependents = ConcurrentHashMap.newKeySet();
  private boolean isClosed;

  GuardedRocks(RocksDB rocks, Path folder) {
    this.rocks = rocks;
    this.folder = folder;
  }

  /** Any failure is an {@link IOError}. */
  <T> T read(Call<T> call) {
    try {
      return use("read", call);
    } catch (IOException e) {
      throw new IOError(e);
    }
  }

  /** Only damage is an {@link IOError}. */
  <T> T use(String action, Call<T> call) throws IOException {
    inUse.readLock().lock();
    try {
      if (isClosed) {
        throw new IOException("The records in %s are closed".formatted(folder));
      }
      return call.run(rocks);
    } catch (RocksDBException e) {
      throw failure(action, folder, e);
    } finally {
      inUse.readLock().unlock();
    }
  }

  /** Returns the exception for a failure, but throws an {@link IOError} for damage. RocksDB's message names the file. */
  static IOException failure(String action, Path folder, RocksDBException e) {
    if (e.getStatus() != null && e.getStatus().getCode() == Status.Code.Corruption) {
      throw new IOError(new CorruptedDataException("A file of the records in %s is damaged: %s".formatted(folder, e.getMessage())));
    }
    return new IOException("Cannot %s the records in %s: %s".formatted(action, folder, e.getMessage()));
  }

  /** Closes the object with the database, unless it is released before. Call this only inside a {@link Call}. */
  <T extends AbstractNativeReference> T attach(T dependent) {
    dependents.add(dependent);
    return dependent;
  }

  void release(AbstractNativeReference dependent) {
    inUse.readLock().lock();
    try {
      dependents.remove(dependent);
      dependent.close();
    } finally {
      inUse.readLock().unlock();
    }
  }

  /** Waits for the calls in progress. Returns false if the database was already closed. */
  synchronized boolean close() {
    if (isClosed) {
      return false;
    }
    rocks.cancelAllBackgroundWork(false); // Otherwise a write that waits for a compaction could take minutes.
    inUse.writeLock().lock();
    try {
      isClosed = true;
      dependents.forEach(AbstractNativeReference::close);
      rocks.close();
      return true;
    } finally {
      inUse.writeLock().unlock();
    }
  }
}
