package io.flotilla.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Percent-encoded UTF-8 (RFC 3986 §2.1). Invalid UTF-8 is refused, not replaced. */
public final class PercentEncoding {
  private static final Pattern MALFORMED = Pattern.compile("%(?!\\p{XDigit}{2}).{0,2}");

  private PercentEncoding() {}

  /**
   * Decodes a segment of a path into bytes.
   *
   * @param what names the part of the request in the error message
   */
  static byte[] decodeSegment(String what, String encoded) {
    return decodeQuery(what, encoded.replace("+", "%2B"));
  }

  /** Decodes a part of a query into bytes. A {@code +} is a space there, because form encoders write spaces as {@code +}. */
  static byte[] decodeQuery(String what, String encoded) {
    Matcher malformed = MALFORMED.matcher(encoded);
    if (encoded.indexOf('%') >= 0 && malformed.find()) {
      throw Problem.badRequest("%s: '%s' is not a percent-encoded byte: must be %% and two hexadecimal digits"
          .formatted(what, malformed.group())).refused();
    }
    byte[] bytes = URLDecoder.decode(encoded, ISO_8859_1).getBytes(ISO_8859_1); // This charset keeps every byte as it is.
    try {
      UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
    } catch (CharacterCodingException e) {
      throw Problem.badRequest("%s: the percent-encoded bytes are not UTF-8 (%s)".formatted(what, e.getMessage())).refused();
    }
    return bytes;
  }

  /** Encodes {@code text} as a path segment. */
  public static String encode(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }
}
