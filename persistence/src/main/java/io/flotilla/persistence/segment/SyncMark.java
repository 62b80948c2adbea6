package io.flotilla.persistence.segment;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * How far the open segment was durable at some moment. Without the mark, damage to the last write would look like an interrupted
 * write. It is not synced, because that would double the time of a write. A power failure may leave an older one, which is still true.
 *
 * @param begunCount that of the {@link SegmentList} while the segment was open
 */
record SyncMark(long begunCount, int syncedBytes) {
  static final int BYTES = Long.BYTES + 2 * Integer.BYTES;
  /** Promises nothing. */
  static final SyncMark NONE = new SyncMark(0, 0);

  byte[] encode() {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES).putLong(begunCount).putInt(syncedBytes);
    return bytes.putInt(checksumOf(bytes.array())).array();
  }

  /** Empty if the bytes are no mark. */
  static Optional<SyncMark> decode(byte[] content) {
    if (content.length != BYTES) {
      return Optional.empty();
    }
    ByteBuffer bytes = ByteBuffer.wrap(content);
    SyncMark mark = new SyncMark(bytes.getLong(), bytes.getInt());
    return bytes.getInt() == checksumOf(content) ? Optional.of(mark) : Optional.empty();
  }

  private static int checksumOf(byte[] content) {
    CRC32C crc = new CRC32C();
    crc.update(content, 0, BYTES - Integer.BYTES);
    return (int) crc.getValue();
  }
}
