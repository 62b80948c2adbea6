package io.flotilla.spring;

import java.util.regex.Pattern;

/** Why the application cannot start, in one line. It has no cause, because the cause's message could contain a token. */
final class StartupException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  /** A token may have been given in place of a file or a URL. */
  private static final Pattern TOKEN = Pattern.compile("flotilla_\\p{Alnum}+_\\p{Alnum}{20,}");

  StartupException(String message) {
    super(TOKEN.matcher(message).replaceAll("<token>"));
  }
}
