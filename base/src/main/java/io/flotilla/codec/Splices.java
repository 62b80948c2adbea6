package io.flotilla.codec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Large arrays that belong between the bytes of a growing buffer. They are copied only once, into a result of the final size.
 * Otherwise each growth of the buffer would copy them again. Not thread-safe.
 */
public final class Splices {
  private static final int MIN_BYTES = 1024;

  private record Splice(int position, byte[] bytes) {}

  private final List<Splice> splices = new ArrayList<>();
  private int sizeBytes;

  /** A smaller array is cheaper to copy. */
  public static boolean isWorthIt(byte[] bytes) {
    return bytes.length >= MIN_BYTES;
  }

  /** Adds an array after so many bytes of the buffer. It must not change until the {@link #join}. */
  public void add(int position, byte[] bytes) {
    splices.add(new Splice(position, bytes));
    sizeBytes = Math.addExact(sizeBytes, bytes.length);
  }

  public int sizeBytes() {
    return sizeBytes;
  }

  /** The first {@code length} bytes of the buffer, with the arrays in their places. */
  public byte[] join(byte[] buffer, int length) {
    byte[] joined = new byte[Math.addExact(length, sizeBytes)];
    int from = 0;
    int to = 0;
    for (Splice splice : splices) {
      System.arraycopy(buffer, from, joined, to, splice.position - from);
      to += splice.position - from;
      from = splice.position;
      System.arraycopy(splice.bytes, 0, joined, to, splice.bytes.length);
      to += splice.bytes.length;
    }
    System.arraycopy(buffer, from, joined, to, length - from);
    return joined;
  }

  /** The same bytes as those of {@link #join}, in pieces. The large arrays are not copied. */
  public List<byte[]> pieces(byte[] buffer, int length) {
    List<byte[]> pieces = new ArrayList<>(2 * splices.size() + 1);
    int from = 0;
    for (Splice splice : splices) {
      pieces.add(Arrays.copyOfRange(buffer, from, splice.position));
      pieces.add(splice.bytes);
      from = splice.position;
    }
    pieces.add(Arrays.copyOfRange(buffer, from, length));
    return pieces;
  }

  public void clear() {
    splices.clear();
    sizeBytes = 0;
  }
}
