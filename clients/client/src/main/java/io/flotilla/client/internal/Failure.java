package io.flotilla.client.internal;

import java.util.Optional;

/**
 * Why a call has no result.
 *
 * @param refusal the node's answer, if the kind is {@link Kind#REFUSED}
 * @param cause the latest error of the network, if there was one
 */
public record Failure(Kind kind, String message, Optional<Answer> refusal, Optional<Throwable> cause) {
  /** The request was not applied, unless the kind is {@link #OUTCOME_UNKNOWN}. */
  public enum Kind { REFUSED, UNAVAILABLE, UNTRUSTED, CLOSED, OUTCOME_UNKNOWN }

  static Failure of(Kind kind, String message) {
    return new Failure(kind, message, Optional.empty(), Optional.empty());
  }

  Failure with(Kind newKind, String newMessage) {
    return new Failure(newKind, newMessage, refusal, cause);
  }
}
