package io.flotilla.persistence.rocksdb;

import java.nio.ByteBuffer;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** Passes events to RocksDB in direct memory. An array would be copied for its checksum, and again by JNI. Not thread-safe. */
final class EventBuffer {
  /** A replica's largest usual event fits. Rare larger ones must not occupy the memory forever. */
  private static final int MAX_BYTES = 5 << 20;

  private ByteBuffer buffer = ByteBuffer.allocateDirect(0);

  void put(WriteBatch batch, byte[] key, byte[] event) throws RocksDBException {
    long neededBytes = (long) key.length + Integer.BYTES + event.length;
    if (neededBytes > MAX_BYTES) {
      batch.put(key, Checksum.add(key, event));
      return;
    }
    if (neededBytes > buffer.capacity()) {
      buffer = ByteBuffer.allocateDirect((int) Math.min(MAX_BYTES, 4 * neededBytes));
    }
    Checksum.addTo(buffer.clear().put(key), key, event).flip();
    batch.put(buffer.slice(0, key.length), buffer.position(key.length));
  }
}
