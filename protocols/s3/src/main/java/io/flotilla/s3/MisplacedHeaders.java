package io.flotilla.s3;

import io.flotilla.s3.wire.S3Error;
import java.util.Map;
import java.util.Set;

/**
 * Refuses headers that their call would ignore. Otherwise a rename without its parameter would store an empty object, and a client
 * would rely on a condition or a session that has no effect.
 */
final class MisplacedHeaders {
  private static final Set<S3Call> REPEATABLE = Set.of(S3Call.APPEND_OBJECT, S3Call.RENAME_OBJECT, S3Call.SNAPSHOT_FOLDER);
  private static final Map<String, Set<S3Call>> CALLS_BY_HEADER = Map.of(
      Stamps.SESSION, REPEATABLE,
      Stamps.SEQUENCE, REPEATABLE,
      Stamps.TOKEN, REPEATABLE,
      AppendCall.OFFSET, Set.of(S3Call.APPEND_OBJECT),
      RenameCall.SOURCE, Set.of(S3Call.RENAME_OBJECT));

  private MisplacedHeaders() {}

  static void refuse(S3Call call, S3Headers headers) {
    CALLS_BY_HEADER.forEach((name, calls) -> {
      if (!calls.contains(call)) {
        refuse(headers, call.title(), name);
      }
    });
    if (REPEATABLE.contains(call)) {
      refuse(headers, call.title(), "if-modified-since", "if-unmodified-since", "content-range", "flotilla-offset");
    }
  }

  static void refuse(S3Headers headers, String call, String... names) {
    for (String name : names) {
      if (headers.get(name).isPresent()) {
        throw S3Error.NOT_IMPLEMENTED.because("The header %s is not supported for %s".formatted(name, call)).with("Header", name);
      }
    }
  }

  /** Allows {@code Content-Type}, because clients add it by themselves. */
  static void refuseStored(S3Headers headers, String call) {
    refuse(headers, call, headers.toStore().keySet().stream().filter(name -> !name.equals("content-type")).toArray(String[]::new));
  }

  /** For a call that changes only names. */
  static void refuseContent(S3Request request, String call) {
    refuseStored(request.headers(), call);
    refuse(request.headers(), call, WriteCalls.DIRECTIVE);
    if (request.body().isPresent()) {
      throw S3Error.INVALID_REQUEST.because("The request for " + call + " must have no body");
    }
  }
}
