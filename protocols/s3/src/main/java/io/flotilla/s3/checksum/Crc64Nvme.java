package io.flotilla.s3.checksum;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.zip.Checksum;

/** CRC-64/NVME, the default of the AWS CLI. It takes eight bytes in each step ("slicing by 8"). */
final class Crc64Nvme implements Checksum {
  static final long REFLECTED_POLYNOMIAL = 0x9A6C9329AC4BC9B5L;
  private static final int ROW = 256;
  private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  /** Row n has the remainder of each byte that is followed by n zero bytes. */
  private static final long[] TABLE = table();

  private long remainder = -1;

  private static long[] table() {
    long[] table = new long[Long.BYTES * ROW];
    for (int index = 0; index < table.length; index++) {
      long value = index < ROW ? index : table[index - ROW];
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        value = (value >>> 1) ^ ((value & 1) * REFLECTED_POLYNOMIAL);
      }
      table[index] = value;
    }
    return table;
  }

  @Override
  public void update(int value) {
    remainder = lookUp(0, remainder ^ value) ^ (remainder >>> Byte.SIZE);
  }

  @Override
  public void update(byte[] bytes, int offset, int length) {
    int at = offset;
    for (; at <= offset + length - Long.BYTES; at += Long.BYTES) {
      long word = remainder ^ (long) LONGS.get(bytes, at);
      remainder = lookUp(7, word) ^ lookUp(6, word >>> 8) ^ lookUp(5, word >>> 16) ^ lookUp(4, word >>> 24)
          ^ lookUp(3, word >>> 32) ^ lookUp(2, word >>> 40) ^ lookUp(1, word >>> 48) ^ lookUp(0, word >>> 56);
    }
    for (; at < offset + length; at++) {
      update(bytes[at]);
    }
  }

  private static long lookUp(int row, long lowestByte) {
    return TABLE[row * ROW + (int) (lowestByte & 0xFF)];
  }

  @Override
  public long getValue() {
    return ~remainder;
  }

  @Override
  public void reset() {
    remainder = -1;
  }
}
