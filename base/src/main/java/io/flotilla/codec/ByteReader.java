package io.flotilla.codec;

import java.util.Arrays;

/** Reads what {@link ByteWriter} wrote, and checks every length before it allocates memory. Not thread-safe. */
public final class ByteReader {
  private final byte[] bytes;
  private final int level;
  private int position;

  public ByteReader(byte[] bytes) {
    this(bytes, Level.HIGHEST);
  }

  ByteReader(byte[] bytes, int level) {
    this.bytes = bytes;
    this.level = level;
  }

  /** Records of a higher level must be treated as unknown. */
  int level() {
    return level;
  }

  public int readByte() throws MalformedException {
    require(1);
    return bytes[position++];
  }

  public long readVarLong() throws MalformedException {
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      int next = readByte();
      value |= (long) (next & 0x7F) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw new MalformedException("a number takes more than 10 bytes");
  }

  /** A count or a limit: 0 or more. */
  public int readVarInt() throws MalformedException {
    long value = readVarLong();
    if (value < 0 || value > Integer.MAX_VALUE) {
      throw new MalformedException("a count is %d: must be from 0 to %d".formatted(value, Integer.MAX_VALUE));
    }
    return (int) value;
  }

  /** Reads a {@code long} as {@link RecordCodec} writes it, with the sign in the lowest bit. */
  public long readSignedLong() throws MalformedException {
    long value = readVarLong();
    return (value >>> 1) ^ -(value & 1);
  }

  public int readSignedInt() throws MalformedException {
    long value = readSignedLong();
    if (value != (int) value) {
      throw new MalformedException("%d does not fit into an int".formatted(value));
    }
    return (int) value;
  }

  public long readLong() throws MalformedException {
    require(8);
    long value = 0;
    for (int i = 0; i < 8; i++) {
      value = (value << 8) | (bytes[position++] & 0xFF);
    }
    return value;
  }

  public byte[] readBytes() throws MalformedException {
    int length = readVarInt();
    require(length);
    byte[] value = Arrays.copyOfRange(bytes, position, position + length);
    position += length;
    return value;
  }

  /** Checks that no bytes are left. */
  public void expectEnd() throws MalformedException {
    if (position != bytes.length) {
      throw new MalformedException("%d bytes are left over".formatted(bytes.length - position));
    }
  }

  private void require(int count) throws MalformedException {
    if (bytes.length - position < count) {
      throw new MalformedException("it ends after %d bytes, but %d more are missing".formatted(bytes.length,
          count - (bytes.length - position)));
    }
  }
}
