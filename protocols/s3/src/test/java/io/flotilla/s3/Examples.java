package io.flotilla.s3;

import static org.assertj.core.api.Assertions.catchThrowable;

import io.flotilla.s3.signature.Authorization;
import io.flotilla.s3.signature.SignatureChain;
import io.flotilla.s3.signature.Signatures;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.s3.wire.S3Target;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.time.Instant;
import java.util.TreeSet;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** The key and the headers that the examples in AWS's reference of Signature Version 4 for S3 have in common. */
final class Examples {
  static final String CREDENTIAL = "AKIAIOSFODNN7EXAMPLE/20130524/us-east-1/s3/aws4_request";
  static final String SECRET = "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY";
  static final Instant TIME = Instant.parse("2013-05-24T00:00:00Z");

  private static final Signatures SIGNATURES = new Signatures();

  private Examples() {}

  @SuppressWarnings("deprecation") // Damaged values must get past Netty's own checks.
  static HttpHeaders headers(String... namesAndValues) {
    HttpHeaders headers = new DefaultHttpHeaders(false).set("host", "examplebucket.s3.amazonaws.com");
    for (int at = 0; at < namesAndValues.length; at += 2) {
      headers.set(namesAndValues[at], namesAndValues[at + 1]);
    }
    return headers;
  }

  /** All headers count as signed. */
  static HttpHeaders signed(String signature, String payloadHash, String... namesAndValues) {
    HttpHeaders headers = headers(namesAndValues).set("x-amz-date", "20130524T000000Z").set("x-amz-content-sha256", payloadHash);
    return headers.set("authorization", "AWS4-HMAC-SHA256 Credential=%s,SignedHeaders=%s,Signature=%s"
        .formatted(CREDENTIAL, String.join(";", new TreeSet<>(headers.names())), signature));
  }

  static SignatureChain verify(String method, String rawTarget, HttpHeaders headers) {
    S3Target target = S3Target.parse(rawTarget);
    Authorization authorization = Authorization.of(target, headers);
    authorization.checkTime(TIME);
    return SIGNATURES.verify(method, target, headers, authorization, SECRET);
  }

  /** The code of the refusal, or {@code OK}. */
  static String outcomeOf(ThrowingCallable action) {
    return switch (catchThrowable(action)) {
      case null -> "OK";
      case S3Exception refused -> refused.error().code();
      case Throwable other -> throw new AssertionError(other);
    };
  }
}
