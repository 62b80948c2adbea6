package io.flotilla.port;

import io.netty.handler.ssl.NotSslRecordException;

/** Describes why a client's connection has failed, for the log. */
public final class ClientFailures {
  private ClientFailures() {}

  /** Netty's message about bytes that are not TLS contains all of them, including any token and value. */
  public static String describe(Throwable failure) {
    boolean isPlaintext = failure instanceof NotSslRecordException || failure.getCause() instanceof NotSslRecordException;
    return isPlaintext ? "the client does not use TLS" : failure.toString();
  }
}
