package io.flotilla.codec;

import java.util.ArrayList;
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

  public void clear() {
    splices.clear();
    sizeBytes = 0;
  }
}
