package io.flotilla.client.internal;

/** An answer is not what the REST API promises. It may come from a proxy, or from another program on that port. */
public final class MalformedAnswerException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public MalformedAnswerException(String message) {
    super(message);
  }
}
