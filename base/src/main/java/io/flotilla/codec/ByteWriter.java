package io.flotilla.codec;

import java.util.Arrays;
import java.util.Optional;

/** Writes numbers and byte strings into an array that grows as needed. Not thread-safe. */
public final class ByteWriter {
  private byte[] bytes;
  private int size;
  private Optional<Splices> splices = Optional.empty();

  /** Creates a writer whose array grows only beyond {@code expectedBytes}. */
  public ByteWriter(int expectedBytes) {
    this.bytes = new byte[expectedBytes];
  }

  public ByteWriter writeByte(int value) {
    ensure(1);
    bytes[size++] = (byte) value;
    return this;
  }

  /** Writes seven bits in each byte, lowest bits first. So small numbers, which are the most frequent, need few bytes. */
  public ByteWriter writeVarLong(long value) {
    ensure(10);
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      bytes[size++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[size++] = (byte) rest;
    return this;
  }

  public ByteWriter writeLong(long value) {
    ensure(8);
    for (int shift = 56; shift >= 0; shift -= 8) {
      bytes[size++] = (byte) (value >>> shift);
    }
    return this;
  }

  /** The length, then the bytes. */
  public ByteWriter writeBytes(byte[] value) {
    writeVarLong(value.length);
    ensure(value.length);
    System.arraycopy(value, 0, bytes, size, value.length);
    size += value.length;
    return this;
  }

  /** Like {@link #writeBytes}, for an array that does not change before {@link #toByteArray}. */
  void writeUnchanging(byte[] value) {
    if (!Splices.isWorthIt(value)) {
      writeBytes(value);
      return;
    }
    writeVarLong(value.length);
    splices = splices.or(() -> Optional.of(new Splices()));
    splices.orElseThrow().add(size, value);
  }

  public int sizeBytes() {
    return splices.isPresent() ? size + splices.get().sizeBytes() : size;
  }

  /** Returns what was written. The array is copied only if it is not completely filled. */
  public byte[] toByteArray() {
    if (splices.isPresent()) {
      return splices.get().join(bytes, size);
    }
    return size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
  }

  private void ensure(int more) {
    if (bytes.length - size < more) {
      bytes = Arrays.copyOf(bytes, Math.max(size + more, bytes.length + (bytes.length >> 1)));
    }
  }
}
