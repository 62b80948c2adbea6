package io.flotilla.text;

import java.util.Objects;
import java.util.stream.Stream;

/** Describes what a user's code has thrown. A wrapper such as {@link ExceptionInInitializerError} says nothing by itself. */
public final class Causes {
  /** Causes can form a cycle. */
  private static final int MAX_CAUSES = 5;

  private Causes() {}

  /** The class and the message of the exception, and of each cause that it does not already quote. */
  public static String describe(Throwable thrown) {
    String text = thrown.toString();
    for (Throwable cause : Stream.iterate(thrown.getCause(), Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES).toList()) {
      if (!text.contains(cause.toString())) {
        text += ", caused by " + cause;
      }
    }
    return text;
  }
}
