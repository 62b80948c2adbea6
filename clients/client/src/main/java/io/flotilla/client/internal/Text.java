package io.flotilla.client.internal;

import java.time.Duration;

/** Formats text for messages and requests. */
public final class Text {
  private static final int MAX_MESSAGE_LENGTH = 2000;

  private Text() {}

  /** Escapes control characters. Otherwise a key or an answer could forge lines in the application's log. */
  public static String printable(String text) {
    StringBuilder shown = new StringBuilder();
    text.codePoints().limit(MAX_MESSAGE_LENGTH).forEach(next -> {
      if (Character.isISOControl(next)) {
        shown.append("\\u%04x".formatted(next));
      } else {
        shown.appendCodePoint(next);
      }
    });
    return shown.toString();
  }

  /** A duration as the REST API reads it. */
  public static String of(Duration duration) {
    return duration.toMillis() + "ms";
  }
}
