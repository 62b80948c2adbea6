package io.flotilla.persistence.kryo;

/** Why a {@link MessageGate} drops a message. The serializer throws it, so that the transport logs it and drops the message. */
public final class MessageRefusal extends RuntimeException {
  private final boolean isExpected;

  /** Records no stack trace, which would only show the transport. */
  private MessageRefusal(String reason, boolean isExpected) {
    super(reason, null, false, false);
    this.isExpected = isExpected;
  }

  /** A refusal that an operator should know about. */
  public static MessageRefusal of(String reason) {
    return new MessageRefusal(reason, false);
  }

  /** A refusal that also occurs in a healthy cluster, and so is not worth a line in the log. */
  public static MessageRefusal expected(String reason) {
    return new MessageRefusal(reason, true);
  }

  public boolean isExpected() {
    return isExpected;
  }
}
