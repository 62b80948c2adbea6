package io.flotilla.http;

import io.flotilla.traffic.Refusal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The reason why a request failed, in the format of RFC 9457.
 *
 * @param kind determines {@code type}, {@code title} and {@code status}
 * @param detail an explanation for people: what is wrong, and the rule. Cut to {@link #MAX_DETAIL_LENGTH}, because it may quote the request
 * @param outcome whether a write may have been applied, or may still be applied later
 * @param members further members of the JSON object, in order
 * @param retryAfterSeconds the {@code Retry-After} header
 * @param allow the {@code Allow} header; empty: none
 * @param refusal what the node's log says. Empty unless the problem is a {@link Refusal}
 */
public record Problem(Kind kind, String detail, Outcome outcome, Map<String, Object> members, OptionalLong retryAfterSeconds,
    String allow, Optional<Refusal.Cause> refusal) {

  private static final int MAX_DETAIL_LENGTH = 1024;

  /** The error statuses of the REST API. */
  public enum Kind {
    BAD_REQUEST(400, "Bad request"),
    UNAUTHORIZED(401, "Unauthorized"),
    INVALID_TOKEN(UNAUTHORIZED),
    FORBIDDEN(403, "Forbidden"),
    QUOTA_EXCEEDED(403, "Quota exceeded"),
    NOT_FOUND(404, "Not found"),
    METHOD_NOT_ALLOWED(405, "Method not allowed"),
    REQUEST_TIMEOUT(408, "Request body too slow"),
    CONFLICT(409, "Conflict"),
    GONE(410, "Gone"),
    PRECONDITION_FAILED(412, "Precondition failed"),
    TOO_LARGE(413, "Too large"),
    URI_TOO_LONG(414, "Request target too long"),
    UNSUPPORTED_MEDIA_TYPE(415, "Unsupported media type"),
    UNPROCESSABLE(422, "Unprocessable request"),
    TOO_MANY_FAILURES(429, "Too many failures"),
    HEADERS_TOO_LARGE(431, "Header fields too large"),
    INTERNAL_ERROR(500, "Internal error"),
    UNAVAILABLE(503, "Unavailable"),
    OUTCOME_UNKNOWN(504, "Outcome unknown"),
    HTTP_VERSION_NOT_SUPPORTED(505, "HTTP version not supported");

    public final int status;
    final String title;
    final String type;

    Kind(int status, String title) {
      this.status = status;
      this.title = title;
      this.type = "urn:flotilla:problem:" + name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
    }

    /** A kind that differs from another one only in its headers. */
    Kind(Kind shown) {
      this.status = shown.status;
      this.title = shown.title;
      this.type = shown.type;
    }

    /** Empty if this status alone does not make a problem a refusal. */
    private Optional<Refusal.Kind> refusal() {
      return Optional.ofNullable(switch (this) {
        case UNAUTHORIZED, INVALID_TOKEN, TOO_MANY_FAILURES -> Refusal.Kind.CREDENTIALS;
        case FORBIDDEN -> Refusal.Kind.PERMISSION;
        case QUOTA_EXCEEDED, REQUEST_TIMEOUT, TOO_LARGE, URI_TOO_LONG, HEADERS_TOO_LARGE -> Refusal.Kind.LIMIT;
        case METHOD_NOT_ALLOWED, UNSUPPORTED_MEDIA_TYPE, HTTP_VERSION_NOT_SUPPORTED -> Refusal.Kind.UNSUPPORTED;
        case BAD_REQUEST, NOT_FOUND, CONFLICT, GONE, PRECONDITION_FAILED, UNPROCESSABLE, INTERNAL_ERROR, UNAVAILABLE,
            OUTCOME_UNKNOWN -> null;
      });
    }

    /** The header {@code WWW-Authenticate} of RFC 6750 §3. */
    Optional<String> challenge() {
      String realm = "Bearer realm=\"flotilla\"";
      return Optional.ofNullable(switch (this) {
        case UNAUTHORIZED -> realm;
        case INVALID_TOKEN -> realm + ", error=\"invalid_token\"";
        case FORBIDDEN -> realm + ", error=\"insufficient_scope\"";
        default -> null;
      });
    }
  }

  /** What the client knows about its write. Unknown: it may have been applied, or may still be applied later. */
  enum Outcome {
    NOT_APPLIED("not-applied"), UNKNOWN("unknown");

    final String text;

    Outcome(String text) {
      this.text = text;
    }
  }

  public Problem {
    detail = detail.length() > MAX_DETAIL_LENGTH ? detail.substring(0, MAX_DETAIL_LENGTH) : detail;
    members = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(members));
  }

  private Problem(Kind kind, String detail, Outcome outcome, Map<String, Object> members, OptionalLong retryAfterSeconds, String allow) {
    this(kind, detail, outcome, members, retryAfterSeconds, allow, kind.refusal().map(as -> new Refusal.Cause(as, detail, "")));
  }

  /** A problem of a request that was not applied. */
  public static Problem of(Kind kind, String detail) {
    return new Problem(kind, detail, Outcome.NOT_APPLIED, Map.of(), OptionalLong.empty(), "");
  }

  public static Problem badRequest(String detail) {
    return of(Kind.BAD_REQUEST, detail);
  }

  public static Problem tooManyFailures(long retryAfterSeconds) {
    return new Problem(Kind.TOO_MANY_FAILURES, "too many invalid credentials came from this address; valid ones still work", Outcome.NOT_APPLIED,
        Map.of(), OptionalLong.of(retryAfterSeconds), "");
  }

  /** The request was not applied. A later retry may succeed. */
  public static Problem unavailable(String detail, long retryAfterSeconds) {
    return new Problem(Kind.UNAVAILABLE, detail, Outcome.NOT_APPLIED, Map.of(), OptionalLong.of(retryAfterSeconds), "");
  }

  /** A limit of the load is reached. {@code setting} is empty if none decides. */
  public static Problem overloaded(String reason, String setting) {
    return unavailable("overloaded: " + reason, 1).dueToLimit(setting);
  }

  /** The feature needs a higher level than the cluster has. */
  public static Problem needsUpgrade(String detail) {
    return of(Kind.CONFLICT, detail).dueTo(Refusal.Kind.UNSUPPORTED, "");
  }

  /** The request may have been applied, or may still be applied later. */
  public static Problem outcomeUnknown(String detail) {
    return new Problem(Kind.OUTCOME_UNKNOWN, detail, Outcome.UNKNOWN, Map.of(), OptionalLong.empty(), "");
  }

  /** This attempt was not applied. An earlier attempt may have been, but its reply is no longer stored. */
  public static Problem superseded(String detail) {
    return new Problem(Kind.CONFLICT, detail, Outcome.UNKNOWN, Map.of(), OptionalLong.empty(), "");
  }

  public static Problem methodNotAllowed(String detail, String allow) {
    return new Problem(Kind.METHOD_NOT_ALLOWED, detail, Outcome.NOT_APPLIED, Map.of(), OptionalLong.empty(), allow);
  }

  /** A bug in the node. The request may or may not have been applied. */
  public static Problem internalError() {
    return new Problem(Kind.INTERNAL_ERROR, "internal error; the node's log has the details", Outcome.UNKNOWN, Map.of(),
        OptionalLong.empty(), "");
  }

  public Problem with(Map<String, Object> moreMembers) {
    return new Problem(kind, detail, outcome, moreMembers, retryAfterSeconds, allow, refusal);
  }

  /** The same problem for the client. The log shows it as this kind of refusal, with the setting unless that is empty. */
  public Problem dueTo(Refusal.Kind cause, String setting) {
    return new Problem(kind, detail, outcome, members, retryAfterSeconds, allow, Optional.of(new Refusal.Cause(cause, detail, setting)));
  }

  public Problem dueToLimit(String setting) {
    return dueTo(Refusal.Kind.LIMIT, setting);
  }

  /** An exception with this problem. */
  public RefusedException refused() {
    return new RefusedException(this);
  }
}
