package io.flotilla.node;

import java.util.StringJoiner;
import java.util.concurrent.CompletionException;

/** Describes a failure and its causes in one line for the operator. The innermost cause often names the path or address. */
final class Failures {
  private Failures() {}

  static String describe(Throwable failure) {
    StringJoiner line = new StringJoiner(": ");
    String last = "";
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      String message = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
      // Wrappers often repeat the message of their cause.
      if (!(cause instanceof CompletionException) && !last.contains(message)) {
        line.add(message);
        last = line.toString();
      }
    }
    return line.toString();
  }
}
