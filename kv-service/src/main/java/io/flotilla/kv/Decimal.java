package io.flotilla.kv;

import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A 64-bit number as a stored value. Logs are replayed with this rule, so a change of it needs a new level. */
public final class Decimal {
  /** White space is accepted because {@code echo} and editors end a value with a line break. */
  private static final Pattern NUMBER = Pattern.compile("[ \t\r\n]*+([+-]?[0-9]++)[ \t\r\n]*+");

  private Decimal() {}

  /** Empty if the value is not a whole number in ASCII digits, or does not fit into 64 bits. */
  public static OptionalLong parse(byte[] value) {
    Matcher number = NUMBER.matcher(new String(value, StandardCharsets.ISO_8859_1));
    try {
      return number.matches() ? OptionalLong.of(Long.parseLong(number.group(1))) : OptionalLong.empty();
    } catch (NumberFormatException _) {
      return OptionalLong.empty();
    }
  }

  public static byte[] format(long number) {
    return Long.toString(number).getBytes(StandardCharsets.US_ASCII);
  }
}
