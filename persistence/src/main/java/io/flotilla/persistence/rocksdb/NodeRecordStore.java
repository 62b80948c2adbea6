package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.DurableRecord;
import java.util.Optional;

/** The node's own record, stored in the same database as the journals. */
final class NodeRecordStore implements DurableRecord {
  private final RocksDatabase database;
  private final GroupSyncWriter writer;

  NodeRecordStore(RocksDatabase database, GroupSyncWriter writer) {
    this.database = database;
    this.writer = writer;
  }

  @Override
  public Optional<byte[]> read() {
    return read(database);
  }

  static Optional<byte[]> read(RocksDatabase database) {
    byte[] key = KeyLayout.nodeRecord();
    return database.get(key)
        .map(record -> Checksum.verify(() -> database.directory() + ", the node's own record", key, record));
  }

  @Override
  public void write(byte[] content) {
    byte[] key = KeyLayout.nodeRecord();
    byte[] record = Checksum.add(key, content);
    writer.submit(batch -> batch.put(key, record)).join();
  }
}
