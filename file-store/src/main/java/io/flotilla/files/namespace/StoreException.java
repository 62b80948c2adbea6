package io.flotilla.files.namespace;

/**
 * A refusal on its way through blocking code and streams. Its message may contain users' keys. It has no stack trace, because it is
 * no sign of a bug.
 */
public final class StoreException extends RuntimeException {
  private final Refusal refusal;
  private final boolean isOverload;

  public StoreException(Refusal refusal, String message) {
    this(refusal, message, false);
  }

  private StoreException(Refusal refusal, String message, boolean isOverload) {
    super(message, null, false, false);
    this.refusal = refusal;
    this.isOverload = isOverload;
  }

  /** The store is {@link Refusal#UNAVAILABLE} because a limit of the load is reached, and not because of an outage. */
  public static StoreException overloaded(String message) {
    return new StoreException(Refusal.UNAVAILABLE, message, true);
  }

  public boolean isOverload() {
    return isOverload;
  }

  public Refusal refusal() {
    return refusal;
  }
}
