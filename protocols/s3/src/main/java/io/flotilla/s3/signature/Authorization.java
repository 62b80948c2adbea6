package io.flotilla.s3.signature;

import io.flotilla.s3.wire.Digits;
import io.flotilla.s3.wire.S3Dates;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.s3.wire.S3Target;
import io.flotilla.traffic.Refusal.Kind;
import io.netty.handler.codec.http.HttpHeaders;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a request says about its signature.
 *
 * @param scope such as {@code 20130524/us-east-1/s3/aws4_request}
 * @param timestamp such as {@code 20130524T000000Z}
 * @param signedHeaders names in lower case, with semicolons between them
 * @param payloadHash the SHA-256 of the body, or a word that names another form
 * @param lifetime only a presigned URL has one
 */
public record Authorization(String accessKeyId, String scope, String timestamp, String signedHeaders, String signature,
    String payloadHash, Optional<Duration> lifetime) {

  public static final String CONTENT_SHA256 = "x-amz-content-sha256";
  public static final String UNSIGNED_PAYLOAD = "UNSIGNED-PAYLOAD";
  static final String ALGORITHM = "AWS4-HMAC-SHA256";
  static final String SIGNATURE_PARAMETER = "X-Amz-Signature";

  private static final Duration MAX_SKEW = Duration.ofMinutes(15);
  private static final Duration MAX_LIFETIME = Duration.ofDays(7);
  private static final int MAX_CREDENTIAL_LENGTH = 256;
  private static final int DATE_LENGTH = 8;

  /** Whether the request has no signature of any version. */
  public static boolean isAbsent(S3Target target, HttpHeaders headers) {
    return !headers.contains("authorization")
        && Stream.of("X-Amz-Algorithm", SIGNATURE_PARAMETER, "AWSAccessKeyId").noneMatch(target.query()::containsKey);
  }

  /** For the fields of a form, whose names are in lower case. Its policy says how long it is valid. */
  public static Authorization ofForm(Map<String, String> form) {
    if (!form.containsKey("policy")) {
      throw S3Error.ACCESS_DENIED.because("The form must have a signed policy before its file");
    }
    if (!ALGORITHM.equals(form.get("x-amz-algorithm"))) {
      throw otherAlgorithm();
    }
    Map<String, String> values = new HashMap<>(Map.of("x-amz-SignedHeaders", ""));
    Stream.of("Credential", "Signature", "Date")
        .forEach(name -> values.put("x-amz-" + name, form.get("x-amz-" + name.toLowerCase(Locale.ROOT))));
    Fields fields = new Fields(values, "x-amz-", S3Error.INVALID_ARGUMENT);
    return fields.read(fields.get("Date"), UNSIGNED_PAYLOAD, Optional.empty());
  }

  public static Authorization of(S3Target target, HttpHeaders headers) {
    String header = headers.get("authorization");
    boolean isPresigned = target.query().containsKey("X-Amz-Algorithm");
    if (header != null && isPresigned) {
      throw S3Error.INVALID_ARGUMENT.because("A request must be signed either in its header or in its query, but not in both")
          .with("ArgumentName", "Authorization").as(Kind.CREDENTIALS);
    }
    if (header == null && !isPresigned) {
      throw target.query().containsKey("AWSAccessKeyId") ? otherAlgorithm()
          : S3Error.ACCESS_DENIED.because("The request must be signed with an S3 key");
    }
    return isPresigned ? ofQuery(target.query(), headers) : ofHeader(header, headers);
  }

  private static Authorization ofHeader(String header, HttpHeaders headers) {
    if (!header.startsWith(ALGORITHM + " ")) {
      throw otherAlgorithm();
    }
    Map<String, String> values = new HashMap<>();
    for (String field : header.substring(ALGORITHM.length()).split(",", 3)) {
      int equals = field.indexOf('=');
      values.put(field.substring(0, Math.max(0, equals)).trim(), field.substring(equals + 1).trim());
    }
    String payloadHash = headers.get(CONTENT_SHA256);
    if (payloadHash == null) {
      throw S3Error.INVALID_REQUEST.because("The header " + CONTENT_SHA256 + " is missing. It may be " + UNSIGNED_PAYLOAD)
          .as(Kind.CREDENTIALS);
    }
    String timestamp = Optional.ofNullable(headers.get("x-amz-date"))
        .or(() -> S3Dates.ofHeader(headers.get("date", "")).map(S3Dates::forSignature))
        .orElseThrow(() -> S3Error.ACCESS_DENIED.because("A signed request must have the header x-amz-date or Date"));
    return new Fields(values, "", S3Error.AUTHORIZATION_HEADER_MALFORMED).read(timestamp, payloadHash, Optional.empty());
  }

  private static Authorization ofQuery(Map<String, String> query, HttpHeaders headers) {
    Fields fields = new Fields(query, "X-Amz-", S3Error.AUTHORIZATION_QUERY_PARAMETERS_ERROR);
    if (!fields.get("Algorithm").equals(ALGORITHM)) {
      throw otherAlgorithm();
    }
    long seconds = Digits.parse(fields.get("Expires"));
    if (seconds == Digits.MALFORMED || seconds > MAX_LIFETIME.toSeconds()) {
      throw fields.error.forValue("X-Amz-Expires", fields.get("Expires"), "0 to " + MAX_LIFETIME.toSeconds() + " seconds");
    }
    String payloadHash = query.getOrDefault("X-Amz-Content-Sha256", headers.get(CONTENT_SHA256, UNSIGNED_PAYLOAD));
    return fields.read(fields.get("Date"), payloadHash, Optional.of(Duration.ofSeconds(seconds)));
  }

  /** Clients look for exactly this text, and then change to version 4. */
  private static S3Exception otherAlgorithm() {
    return S3Error.INVALID_REQUEST
        .because("The authorization mechanism you have provided is not supported. Please use " + ALGORITHM + ".")
        .with("Hint", "In boto3, create the client with config=Config(signature_version='s3v4')").as(Kind.UNSUPPORTED);
  }

  /** Refuses a request that is too old or too new. Otherwise a recorded request could be repeated forever. */
  public void checkTime(Instant now) {
    Instant signed = S3Dates.ofSignature(timestamp)
        .orElseThrow(() -> S3Error.ACCESS_DENIED.forValue("x-amz-date", timestamp, "a time such as 20130524T000000Z"));
    Instant last = signed.plus(lifetime.orElse(MAX_SKEW));
    if (now.isAfter(last) && lifetime.isPresent()) {
      throw S3Error.ACCESS_DENIED.because("Request has expired")
          .with("X-Amz-Expires", lifetime.get().toSeconds()).with("Expires", S3Dates.forXml(last)).with("ServerTime", S3Dates.forXml(now));
    }
    if (now.isAfter(last) || now.isBefore(signed.minus(MAX_SKEW))) {
      throw S3Error.REQUEST_TIME_TOO_SKEWED.forValue("x-amz-date", timestamp,
          "within " + MAX_SKEW.toMinutes() + " minutes of the server's time, " + S3Dates.forSignature(now))
          .with("ServerTime", S3Dates.forXml(now)).with("MaxAllowedSkewMilliseconds", MAX_SKEW.toMillis());
    }
  }

  /** The header and the query have the same fields, but the query's names have a prefix. */
  private record Fields(Map<String, String> values, String prefix, S3Error error) {
    String get(String name) {
      String value = values.get(prefix + name);
      if (value == null) {
        throw error.because("The signature lacks its field " + prefix + name).as(Kind.CREDENTIALS);
      }
      return value;
    }

    Authorization read(String timestamp, String payloadHash, Optional<Duration> lifetime) {
      String credential = get("Credential");
      String[] parts = credential.split("/", 4);
      boolean hasForm = credential.length() <= MAX_CREDENTIAL_LENGTH && parts.length == 4 && parts[3].equals("s3/aws4_request");
      if (!hasForm || parts[1].length() != DATE_LENGTH || !timestamp.startsWith(parts[1])) {
        throw error.because("The credential must be KEY/YYYYMMDD/REGION/s3/aws4_request, with the day of x-amz-date").as(Kind.CREDENTIALS);
      }
      return new Authorization(parts[0], credential.substring(parts[0].length() + 1), timestamp, get("SignedHeaders"),
          get("Signature"), payloadHash, lifetime);
    }
  }
}
