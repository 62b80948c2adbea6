package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.DurableRecord;
import java.util.Optional;

/** One of the node's own records, stored in the same database as the journals. */
final class NodeRecordStore implements DurableRecord {
  private final RocksDatabase database;
  private final GroupSyncWriter writer;
  private final byte[] key;
  /** Event loops read the record, and must not wait for the disk. A node writes it at each start. */
  private volatile Optional<byte[]> written = Optional.empty();

  NodeRecordStore(RocksDatabase database, GroupSyncWriter writer) {
    this(database, writer, KeyLayout.nodeRecord());
  }

  NodeRecordStore(RocksDatabase database, GroupSyncWriter writer, byte[] key) {
    this.database = database;
    this.writer = writer;
    this.key = key;
  }

  @Override
  public Optional<byte[]> read() {
    return written.map(byte[]::clone).or(() -> read(database, key));
  }

  static Optional<byte[]> read(RocksDatabase database) {
    return read(database, KeyLayout.nodeRecord());
  }

  private static Optional<byte[]> read(RocksDatabase database, byte[] key) {
    return database.get(key)
        .map(record -> Checksum.verify(() -> database.directory() + ", the node's own record", key, record));
  }

  @Override
  public synchronized void write(byte[] content) {
    byte[] record = Checksum.add(key, content);
    writer.submit(batch -> batch.put(key, record)).join();
    written = Optional.of(content.clone());
  }
}
