package io.flotilla.s3.wire;

/** Whole numbers without a sign. {@link Long#parseLong} would also accept signs, and digits of other scripts. */
public final class Digits {
  public static final long MALFORMED = -1;

  private Digits() {}

  /** The number, or {@link #MALFORMED}. A number that is too large counts as {@link Long#MAX_VALUE}. */
  public static long parse(String text) {
    long number = text.isEmpty() ? MALFORMED : 0;
    for (int at = 0; at < text.length(); at++) {
      int digit = text.charAt(at) - '0';
      if (digit < 0 || digit > 9) {
        return MALFORMED;
      }
      number = number >= Long.MAX_VALUE / 10 ? Long.MAX_VALUE : 10 * number + digit;
    }
    return number;
  }

  /** Refuses a malformed number. */
  public static long require(String name, String text) {
    long number = parse(text);
    if (number == MALFORMED) {
      throw S3Error.INVALID_ARGUMENT.forValue(name, text, "a whole number that is not negative");
    }
    return number;
  }
}
