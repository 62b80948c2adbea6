package io.flotilla.files.chunk;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The first bytes of a chunk's file: {@code FLOCHUNK}, the format's version, the chunk's id, {@code storedBytes}, and a CRC-32C.
 *
 * @param storedBytes the size of the pieces in a rebuilt file, whose other ranges are holes; or {@link #ALL}
 */
public record ChunkHeader(long chunk, long storedBytes) {
  public static final int BYTES = 32;
  /** The file has no holes. */
  public static final long ALL = -1;

  private static final byte[] MAGIC = "FLOCHUNK".getBytes(StandardCharsets.US_ASCII);
  private static final int VERSION = 1;
  private static final int STORED_BYTES_AT = 20;

  public byte[] encode() {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES).put(MAGIC).putInt(VERSION).putLong(chunk).putLong(storedBytes);
    CRC32C checksum = new CRC32C();
    checksum.update(bytes.array(), 0, bytes.position());
    return bytes.putInt((int) checksum.getValue()).array();
  }

  /** Empty unless these are the undamaged header of this chunk. */
  static Optional<ChunkHeader> decode(long chunk, byte[] bytes) {
    ChunkHeader header = new ChunkHeader(chunk, ByteBuffer.wrap(bytes).getLong(STORED_BYTES_AT));
    return Arrays.equals(header.encode(), bytes) ? Optional.of(header) : Optional.empty();
  }
}
