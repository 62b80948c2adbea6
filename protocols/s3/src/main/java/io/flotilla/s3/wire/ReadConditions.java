package io.flotilla.s3.wire;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/** The conditions of a read (RFC 9110 §13.2.2). ETags are given without quotes. Times count in whole seconds. */
public record ReadConditions(Optional<String> ifMatch, Optional<String> ifNoneMatch, Optional<Instant> ifModifiedSince,
    Optional<Instant> ifUnmodifiedSince) {

  /** {@code headers} looks up a name in lower case. A malformed date is ignored. */
  public static ReadConditions from(Function<String, Optional<String>> headers) {
    return new ReadConditions(headers.apply("if-match"), headers.apply("if-none-match"),
        headers.apply("if-modified-since").flatMap(S3Dates::ofHeader),
        headers.apply("if-unmodified-since").flatMap(S3Dates::ofHeader));
  }

  /** Whether the answer is 412. A condition on the ETag overrides the one on the time. */
  public boolean fails(String etag, Instant modified) {
    return ifMatch.isPresent() ? !contains(ifMatch.get(), etag)
        : ifUnmodifiedSince.isPresent() && modified.getEpochSecond() > ifUnmodifiedSince.get().getEpochSecond();
  }

  /** Whether the answer is 304. */
  public boolean isNotModified(String etag, Instant modified) {
    return ifNoneMatch.isPresent() ? contains(ifNoneMatch.get().replace("W/", ""), etag)
        : ifModifiedSince.isPresent() && modified.getEpochSecond() <= ifModifiedSince.get().getEpochSecond();
  }

  /** The header that gives 412 or 304. */
  public String nameOfFailed(String etag, Instant modified) {
    if (fails(etag, modified)) {
      return ifMatch.isPresent() ? "If-Match" : "If-Unmodified-Since";
    }
    return ifNoneMatch.isPresent() ? "If-None-Match" : "If-Modified-Since";
  }

  private static boolean contains(String list, String etag) {
    return list.equals("*") || Etags.listOf(list).contains(etag);
  }
}
