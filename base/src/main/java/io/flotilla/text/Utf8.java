package io.flotilla.text;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Checks and decodes UTF-8 in place. Overlong forms, surrogates and cut-off sequences are malformed (RFC 3629 §4). */
public final class Utf8 {
  /** Stands for a byte that does not begin a well-formed sequence. */
  public static final int MALFORMED = -1;

  private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long HIGH_BITS = 0x8080808080808080L;

  private Utf8() {}

  /** The position of the first malformed byte before {@code end}, or {@code end} if there is none. */
  public static int firstMalformed(byte[] bytes, int from, int end) {
    int at = from;
    while (at < end) {
      if (at + Long.BYTES <= end && ((long) LONGS.get(bytes, at) & HIGH_BITS) == 0) {
        at += Long.BYTES;
        continue;
      }
      int codePoint = codePointAt(bytes, at, end);
      if (codePoint == MALFORMED) {
        return at;
      }
      at += sizeOf(codePoint);
    }
    return end;
  }

  /** The code point that begins at {@code from} and ends before {@code end}, or {@link #MALFORMED}. */
  public static int codePointAt(byte[] bytes, int from, int end) {
    int lead = bytes[from] & 0xFF;
    if (lead < 0x80) {
      return lead;
    }
    int size = lead < 0xE0 ? 2 : lead < 0xF0 ? 3 : 4;
    if (lead < 0xC2 || lead > 0xF4 || end - from < size) {
      return MALFORMED;
    }
    int codePoint = lead & (0x7F >> size);
    for (int i = 1; i < size; i++) {
      int next = bytes[from + i];
      if ((next & 0xC0) != 0x80) {
        return MALFORMED;
      }
      codePoint = (codePoint << 6) | (next & 0x3F);
    }
    boolean isSurrogate = codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
    return sizeOf(codePoint) != size || isSurrogate || codePoint > Character.MAX_CODE_POINT ? MALFORMED : codePoint;
  }

  /** The number of bytes of a code point. 1 for {@link #MALFORMED}. */
  public static int sizeOf(int codePoint) {
    return codePoint < 0x80 ? 1 : codePoint < 0x800 ? 2 : codePoint < 0x10000 ? 3 : 4;
  }
}
