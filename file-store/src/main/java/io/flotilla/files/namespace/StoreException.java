package io.flotilla.files.namespace;

/**
 * A refusal on its way through blocking code and streams. Its message may contain users' keys. It has no stack trace, because it is
 * no sign of a bug.
 */
public final class StoreException extends RuntimeException {
  private final Refusal refusal;

  public StoreException(Refusal refusal, String message) {
    super(message, null, false, false);
    this.refusal = refusal;
  }

  public Refusal refusal() {
    return refusal;
  }
}
