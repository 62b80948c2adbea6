package io.flotilla.traffic;

import io.flotilla.text.Printable;

/** Shortens and quotes the names that clients choose. */
final class Names {
  static final int MAX_LENGTH = 64;

  private Names() {}

  /** The key's first segment. */
  static String shortPrefixOf(String key) {
    return cut(key.substring(0, endOfSegment(key, 0)), MAX_LENGTH);
  }

  /** The key's first two segments. Empty if it has only one. */
  static String longPrefixOf(String key) {
    int firstEnd = endOfSegment(key, 0);
    return firstEnd < key.length() ? cut(key.substring(0, endOfSegment(key, firstEnd)), MAX_LENGTH) : "";
  }

  /**
   * The end of the key's next segment, after its {@code /} or {@code :}. A separator at {@code from} does not count, so
   * the first segment of {@code /app/a} is {@code /app/}.
   */
  private static int endOfSegment(String key, int from) {
    int limit = Math.min(key.length(), MAX_LENGTH);
    for (int at = from + 1; at < limit; at++) {
      char next = key.charAt(at);
      if (next == '/' || next == ':') {
        return at + 1;
      }
    }
    return key.length();
  }

  /** Ends a longer text with three dots, and splits no surrogate pair. */
  static String cut(String text, int maxLength) {
    if (text.length() <= maxLength) {
      return text;
    }
    return text.substring(0, Character.isHighSurrogate(text.charAt(maxLength - 1)) ? maxLength - 1 : maxLength) + "...";
  }

  /** For a field of a log line. A name must forge neither a field nor a line, also with an application's logging backend. */
  static String quote(String text, int maxLength) {
    String escaped = cut(text, maxLength).replace("\\", "\\\\").replace("\"", "\\\"");
    return '"' + Printable.line(escaped) + '"';
  }
}
