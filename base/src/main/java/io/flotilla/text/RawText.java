package io.flotilla.text;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Keeps any bytes in a string. UTF-8 is decoded, and each other byte becomes one of the lone surrogates U+DC80 to U+DCFF,
 * as in Python's PEP 383. Valid text never has those, so the bytes can be restored exactly.
 */
public final class RawText {
  private static final int ESCAPE = 0xDC00;

  private RawText() {}

  public static String of(byte[] bytes) {
    StringBuilder text = new StringBuilder(bytes.length);
    int at = 0;
    while (at < bytes.length) {
      int codePoint = Utf8.codePointAt(bytes, at, bytes.length);
      text.appendCodePoint(codePoint == Utf8.MALFORMED ? ESCAPE | (bytes[at] & 0xFF) : codePoint);
      at += Utf8.sizeOf(codePoint);
    }
    return text.toString();
  }

  public static byte[] bytesOf(String text) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length());
    text.codePoints().forEach(codePoint -> bytes.writeBytes(isByte(codePoint)
        ? new byte[] {(byte) codePoint} : Character.toString(codePoint).getBytes(StandardCharsets.UTF_8)));
    return bytes.toByteArray();
  }

  /** Whether all of its bytes were UTF-8. */
  public static boolean isUtf8(String text) {
    return text.codePoints().noneMatch(RawText::isByte);
  }

  /** Whether the code point stands for a byte that is not UTF-8. Then its lowest eight bits are that byte. */
  public static boolean isByte(int codePoint) {
    return codePoint >= (ESCAPE | 0x80) && codePoint <= (ESCAPE | 0xFF);
  }
}
