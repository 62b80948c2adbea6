package io.flotilla.client;

import io.flotilla.client.internal.Text;

/** A call has failed. It is either a {@link NotAppliedException} or an {@link OutcomeUnknownException}. */
public abstract sealed class FlotillaException extends RuntimeException
    permits NotAppliedException, OutcomeUnknownException {
  private static final long serialVersionUID = 1L;

  FlotillaException(String message, Throwable cause) {
    super(Text.printable(message), cause);
  }
}
