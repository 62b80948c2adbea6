package io.flotilla.persistence.rocksdb;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The keys and values in the database of a stopped node, for tools that know its layout. No file is changed. Every
 * method throws a {@link io.flotilla.persistence.CorruptedDataException} if it finds damage, and an
 * {@link java.io.UncheckedIOException} if a file cannot be read.
 */
public final class ReadOnlyDatabase implements AutoCloseable {
  private static final long MEMTABLE_BYTES = 16 << 20;

  private final RocksDatabase database;

  private ReadOnlyDatabase(RocksDatabase database) {
    this.database = database;
  }

  /** Verifies all checksums of the database in a node's data folder, and opens it. */
  public static ReadOnlyDatabase open(Path dataFolder) {
    return new ReadOnlyDatabase(RocksDatabase.openReadOnly(new PersistenceSettings(dataFolder, true, MEMTABLE_BYTES, 0)));
  }

  public Optional<byte[]> get(byte[] key) {
    return database.get(key);
  }

  /** A chunk of a large snapshot. */
  public Optional<byte[]> getContent(byte[] key) {
    return database.getContent(key);
  }

  /** Visits the records from {@code first} to {@code last} in key order. */
  public void scan(byte[] first, byte[] last, BiConsumer<byte[], byte[]> visitor) {
    database.scan(first, last, (key, value) -> {
      visitor.accept(key, value);
      return true;
    });
  }

  @Override
  public void close() {
    database.close();
  }
}
