package io.flotilla.s3;

import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;

/** Refuses headers that a call accepts only in some cases. {@link AcceptedHeaders} has those that it accepts at all. */
final class MisplacedHeaders {
  private MisplacedHeaders() {}

  static void refuse(S3Headers headers, String call, String... names) {
    for (String name : names) {
      if (headers.get(name).isPresent()) {
        throw refusalOf(name, call);
      }
    }
  }

  static S3Exception refusalOf(String name, String call) {
    return S3Error.NOT_IMPLEMENTED.because("The header %s is not supported for %s".formatted(name, call)).with("Header", name);
  }

  /** Allows {@code Content-Type}, because clients add it by themselves. */
  static void refuseStored(S3Headers headers, String call) {
    refuse(headers, call, headers.toStore().keySet().stream().filter(name -> !name.equals("content-type")).toArray(String[]::new));
  }

  /** For a call that changes only names. */
  static void refuseContent(S3Request request, String call) {
    refuseStored(request.headers(), call);
    if (request.body().isPresent()) {
      throw S3Error.INVALID_REQUEST.because("The request for " + call + " must have no body");
    }
  }
}
