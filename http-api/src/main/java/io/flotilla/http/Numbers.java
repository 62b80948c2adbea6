package io.flotilla.http;

/** Whole numbers in requests. */
public final class Numbers {
  private Numbers() {}

  /**
   * Parses a decimal number.
   *
   * @param what names the part of the request in the error message
   */
  public static long parse(String what, String text, long min, long max) {
    try {
      long value = Long.parseLong(text);
      if (value >= min && value <= max) {
        return value;
      }
    } catch (NumberFormatException _) {
      // Refused below, like a number that is out of range.
    }
    throw Problem.badRequest("%s: must be a whole number from %d to %d, not '%s'".formatted(what, min, max, text)).refused();
  }
}
