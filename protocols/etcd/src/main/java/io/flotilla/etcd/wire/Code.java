package io.flotilla.etcd.wire;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The status codes of gRPC that the service uses, each with the status that it has in HTTP. */
public enum Code {
  OK(0, 200),
  CANCELLED(1, 408),
  UNKNOWN(2, 500),
  INVALID_ARGUMENT(3, 400),
  DEADLINE_EXCEEDED(4, 504),
  NOT_FOUND(5, 404),
  PERMISSION_DENIED(7, 403),
  RESOURCE_EXHAUSTED(8, 429),
  FAILED_PRECONDITION(9, 400),
  OUT_OF_RANGE(11, 400),
  UNIMPLEMENTED(12, 501),
  INTERNAL(13, 500),
  UNAVAILABLE(14, 503),
  UNAUTHENTICATED(16, 401);

  private final int number;
  private final int httpStatus;

  Code(int number, int httpStatus) {
    this.number = number;
    this.httpStatus = httpStatus;
  }

  public int number() {
    return number;
  }

  /** As Go spells it, in etcd's texts and metrics. */
  public String goName() {
    return switch (this) {
      case OK -> "OK";
      case CANCELLED -> "Canceled";
      default -> Arrays.stream(name().split("_")).map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
          .collect(Collectors.joining());
    };
  }

  public int httpStatus() {
    return httpStatus;
  }
}
