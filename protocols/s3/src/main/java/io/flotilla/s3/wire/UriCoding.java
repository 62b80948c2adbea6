package io.flotilla.s3.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.text.Utf8;
import java.util.HexFormat;

/** Percent-encoding as signatures define it: every byte is encoded except letters, digits and {@code -._~}. */
public final class UriCoding {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private UriCoding() {}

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

  /** Each character of {@code encoded} stands for one byte. A plus stays a plus. */
  public static String decode(String encoded) {
    if (isPlain(encoded)) {
      return encoded;
    }
    byte[] bytes = new byte[encoded.length()];
    int length = 0;
    for (int at = 0; at < encoded.length(); length++) {
      boolean isEscape = encoded.charAt(at) == '%';
      bytes[length] = (byte) (isEscape ? escapeAt(encoded, at) : encoded.charAt(at));
      at += isEscape ? 3 : 1;
    }
    if (Utf8.firstMalformed(bytes, 0, length) < length) {
      throw S3Error.INVALID_URI.because(encoded + ": the bytes must be UTF-8").with("URI", encoded);
    }
    return new String(bytes, 0, length, UTF_8);
  }

  private static int escapeAt(String text, int at) {
    if (at + 2 >= text.length() || !HexFormat.isHexDigit(text.charAt(at + 1)) || !HexFormat.isHexDigit(text.charAt(at + 2))) {
      throw S3Error.INVALID_URI.because(text + ": each % must be followed by two hexadecimal digits").with("URI", text);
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
