package io.flotilla.http.server;

import io.flotilla.http.Problem;
import io.flotilla.http.ProtocolSettings;
import io.flotilla.http.RefusedException;
import io.flotilla.port.RequestDecoder;
import io.netty.handler.codec.http.TooLongHttpHeaderException;

/** Turns the limits of a head, and the failures of Netty's decoder, into {@link Problem}s. */
final class ParseErrors {
  private final ProtocolSettings limits;

  ParseErrors(ProtocolSettings limits) {
    this.limits = limits;
  }

  RefusedException targetTooLong() {
    return Problem.of(Problem.Kind.URI_TOO_LONG, "request target: must be at most %d bytes".formatted(limits.maxTargetBytes()))
        .dueToLimit("flotilla.http.max-target-size").refused();
  }

  RefusedException headerTooLarge() {
    return Problem.of(Problem.Kind.HEADERS_TOO_LARGE, "header: its name must be at most %d bytes, and its value at most %d"
        .formatted(limits.maxHeaderNameBytes(), limits.maxHeaderValueBytes()))
        .dueToLimit("flotilla.http.max-header-value-size").refused();
  }

  /** For a head that the decoder has refused. */
  RefusedException refusalOf(Throwable malformation) {
    return switch (malformation) {
      case TooLongHttpHeaderException _ -> headerTooLarge();
      case RequestDecoder.TooManyHeadersException _ -> Problem.badRequest("headers: must be at most " + limits.maxHeaders())
          .dueToLimit("flotilla.http.max-headers").refused();
      default -> Problem.badRequest("headers: malformed (%s)".formatted(reasonOf(malformation))).refused();
    };
  }

  /** Netty wraps the exact reason in a general one. */
  static String reasonOf(Throwable malformation) {
    Throwable cause = malformation.getCause();
    return cause == null ? malformation.getMessage() : malformation.getMessage() + ": " + cause.getMessage();
  }
}
