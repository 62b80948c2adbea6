package io.flotilla.persistence.rocksdb;

import io.flotilla.codec.MalformedException;
import io.flotilla.codec.RecordCodec;
import io.flotilla.persistence.CorruptedDataException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/** Protects each record of the database by a CRC32C. It includes the key, so a record under the wrong key is detected too. */
final class Checksum {
  private Checksum() {}

  /** Returns the record to store under {@code key}: the checksum, then the content. */
  static byte[] add(byte[] key, byte[] content) {
    return ByteBuffer.allocate(Integer.BYTES + content.length).putInt(of(key, content)).put(content).array();
  }

  /**
   * Returns the content of a record.
   *
   * @param where names the record in the exception's message
   * @throws CorruptedDataException the record differs from what was written under this key
   */
  static byte[] verify(Supplier<String> where, byte[] key, byte[] record) {
    if (record.length < Integer.BYTES) {
      throw corrupted(where, "it has only " + record.length + " bytes, which is too short for a record");
    }
    byte[] content = Arrays.copyOfRange(record, Integer.BYTES, record.length);
    int expected = ByteBuffer.wrap(record).getInt();
    int found = of(key, content);
    if (expected != found) {
      throw corrupted(where, "its checksum is %08x, but its content has %08x".formatted(expected, found));
    }
    return content;
  }

  /** Like {@link #verify}, and decodes the content. */
  static <T> T decode(Supplier<String> where, byte[] key, byte[] record, RecordCodec<T> codec) {
    try {
      return codec.decode(verify(where, key, record));
    } catch (MalformedException e) {
      throw corrupted(where, e.getMessage());
    }
  }

  private static CorruptedDataException corrupted(Supplier<String> where, String why) {
    return new CorruptedDataException("Corrupted data in " + where.get() + ": " + why);
  }

  private static int of(byte[] key, byte[] content) {
    CRC32C crc = new CRC32C();
    crc.update(key);
    crc.update(content);
    return (int) crc.getValue();
  }
}
