package io.flotilla.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.HexFormat;

/** Percent-encoded UTF-8 (RFC 3986 §2). As S3's signatures require, every byte is encoded except letters, digits and {@code -._~}. */
public final class PercentEncoding {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private PercentEncoding() {}

  public static String encode(String text) {
    return encodePath(text).replace("/", "%2F");
  }

  /** Slashes stay. */
  public static String encodePath(String text) {
    if (isPlain(text)) {
      return text;
    }
    StringBuilder encoded = new StringBuilder();
    for (byte value : text.getBytes(UTF_8)) {
      if (isPlain(value)) {
        encoded.append((char) value);
      } else {
        HEX.toHexDigits(encoded.append('%'), value);
      }
    }
    return encoded.toString();
  }

  /**
   * Each character of {@code encoded} stands for one byte. A plus stays a plus.
   *
   * @throws IllegalArgumentException an escape is malformed, or the bytes are not UTF-8
   */
  public static byte[] decode(String encoded) {
    byte[] bytes = new byte[encoded.length()];
    int length = 0;
    for (int at = 0; at < encoded.length(); length++) {
      boolean isEscape = encoded.charAt(at) == '%';
      bytes[length] = (byte) (isEscape ? escapeAt(encoded, at) : encoded.charAt(at));
      at += isEscape ? 3 : 1;
    }
    if (Utf8.firstMalformed(bytes, 0, length) < length) {
      throw new IllegalArgumentException("the percent-encoded bytes are not UTF-8");
    }
    return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
  }

  private static int escapeAt(String text, int at) {
    if (at + 2 >= text.length() || !HexFormat.isHexDigit(text.charAt(at + 1)) || !HexFormat.isHexDigit(text.charAt(at + 2))) {
      throw new IllegalArgumentException("'%s' is not a percent-encoded byte: must be %% and two hexadecimal digits"
          .formatted(text.substring(at, Math.min(text.length(), at + 3))));
    }
    return HexFormat.fromHexDigits(text, at + 1, at + 3);
  }

  private static boolean isPlain(String text) {
    for (int at = 0; at < text.length(); at++) {
      if (!isPlain(text.charAt(at))) {
        return false;
      }
    }
    return true;
  }

  private static boolean isPlain(int c) {
    boolean isLetter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    return isLetter || (c >= '0' && c <= '9') || c == '/' || c == '-' || c == '.' || c == '_' || c == '~';
  }
}
