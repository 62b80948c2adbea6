package io.flotilla.client;

/**
 * A write may have taken effect, or may still do so, but at most once. If you call again, that is a new write. So read the
 * key first, or give the write a condition, or use {@link Flotilla#transactOnce}.
 */
public final class OutcomeUnknownException extends FlotillaException {
  private static final long serialVersionUID = 1L;

  /** Public for the tests of applications. The cause may be null. */
  public OutcomeUnknownException(String message, Throwable cause) {
    super(message, cause);
  }
}
