package io.flotilla.etcd.wire;

import io.flotilla.traffic.Refusal;
import io.flotilla.traffic.Refusal.Kind;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/**
 * How a call has failed. Clients compare the text, so the errors that etcd has too must keep its words. Two errors are
 * equal if a client cannot tell them apart.
 *
 * @param refusal what the node's log says. Empty unless the error is a {@link Refusal}
 */
public record EtcdError(Code code, String message, Optional<Refusal.Cause> refusal) {
  private static final String MAX_REQUEST_SIZE = "flotilla.etcd.max-request-size";

  public static final EtcdError EMPTY_KEY = ofEtcd(Code.INVALID_ARGUMENT, "key is not provided");
  public static final EtcdError KEY_NOT_FOUND = ofEtcd(Code.INVALID_ARGUMENT, "key not found");
  public static final EtcdError VALUE_PROVIDED = ofEtcd(Code.INVALID_ARGUMENT, "value is provided");
  public static final EtcdError LEASE_PROVIDED = ofEtcd(Code.INVALID_ARGUMENT, "lease is provided");
  public static final EtcdError TOO_MANY_OPERATIONS = ofEtcd(Code.INVALID_ARGUMENT, "too many operations in txn request")
      .dueTo(Kind.LIMIT, "the transaction has too many operations", "flotilla.etcd.max-txn-operations");
  public static final EtcdError DUPLICATE_KEY = ofEtcd(Code.INVALID_ARGUMENT, "duplicate key given in txn request");
  public static final EtcdError INVALID_SORT = ofEtcd(Code.INVALID_ARGUMENT, "invalid sort option");
  public static final EtcdError TOO_LARGE = ofEtcd(Code.INVALID_ARGUMENT, "request is too large")
      .dueTo(Kind.LIMIT, "the request is too large", MAX_REQUEST_SIZE);
  public static final EtcdError COMPACTED = ofEtcd(Code.OUT_OF_RANGE, "mvcc: required revision has been compacted");
  public static final EtcdError FUTURE_REVISION = ofEtcd(Code.OUT_OF_RANGE, "mvcc: required revision is a future revision");
  public static final EtcdError NO_SPACE = ofEtcd(Code.RESOURCE_EXHAUSTED, "mvcc: database space exceeded")
      .dueTo(Kind.LIMIT, "a quota of these keys is full; see 'flotilla quota list'", "");
  public static final EtcdError TOO_MANY_REQUESTS = ofEtcd(Code.RESOURCE_EXHAUSTED, "too many requests");
  public static final EtcdError LEASE_NOT_FOUND = ofEtcd(Code.NOT_FOUND, "requested lease not found");
  public static final EtcdError LEASE_EXISTS = ofEtcd(Code.FAILED_PRECONDITION, "lease already exists");
  public static final EtcdError TTL_TOO_LARGE = ofEtcd(Code.OUT_OF_RANGE, "too large lease TTL")
      .dueTo(Kind.LIMIT, "the lease's TTL is too large", "");
  public static final EtcdError NO_LEADER = ofEtcd(Code.UNAVAILABLE, "no leader");
  public static final EtcdError BAD_TRANSFEREE = ofEtcd(Code.FAILED_PRECONDITION, "bad leader transferee");
  public static final EtcdError TIMED_OUT = ofEtcd(Code.UNAVAILABLE, "request timed out");
  public static final EtcdError STOPPED = ofEtcd(Code.UNAVAILABLE, "server stopped");
  public static final EtcdError USER_EMPTY = ofEtcd(Code.INVALID_ARGUMENT, "user name is empty")
      .dueTo(Kind.CREDENTIALS, "the client has sent neither a token nor a certificate", "flotilla.access");
  public static final EtcdError AUTHENTICATION_FAILED =
      ofEtcd(Code.INVALID_ARGUMENT, "authentication failed, invalid user ID or password")
          .dueTo(Kind.CREDENTIALS, "the password is not a valid token of this user", "");
  public static final EtcdError AUTHENTICATION_OFF = ofEtcd(Code.FAILED_PRECONDITION, "authentication is not enabled")
      .dueTo(Kind.UNSUPPORTED, "the password is not a token, and access control is off", "flotilla.access");
  public static final EtcdError INVALID_TOKEN = ofEtcd(Code.UNAUTHENTICATED, "invalid auth token")
      .dueTo(Kind.CREDENTIALS, "the token is unknown, expired or revoked", "");
  public static final EtcdError PERMISSION_DENIED = ofEtcd(Code.PERMISSION_DENIED, "permission denied")
      .dueTo(Kind.PERMISSION, "the user lacks the permission; see 'flotilla access list'", "");
  public static final EtcdError CANCELLED = new EtcdError(Code.CANCELLED, "context canceled");
  public static final EtcdError DEADLINE_EXCEEDED = new EtcdError(Code.DEADLINE_EXCEEDED, "context deadline exceeded");
  public static final EtcdError SESSION_EXPIRED = new EtcdError(Code.UNKNOWN, "mutex: session is expired");
  public static final EtcdError NOT_ELECTED = new EtcdError(Code.UNKNOWN, "election: not leader");
  public static final EtcdError NONE_ELECTED = new EtcdError(Code.UNKNOWN, "election: no leader");
  public static final EtcdError LEADER_KEY_MISSING = new EtcdError(Code.UNKNOWN, "\"leader\" field must be provided");
  public static final EtcdError BUG =
      ofFlotilla(Code.INTERNAL, "the request has failed, and may have been applied; the node's log has the cause");

  public EtcdError(Code code, String message) {
    this(code, message, Optional.empty());
  }

  private static EtcdError ofEtcd(Code code, String text) {
    return new EtcdError(code, "etcdserver: " + text);
  }

  /** An error that etcd does not have. */
  public static EtcdError ofFlotilla(Code code, String text) {
    return new EtcdError(code, "flotilla: " + text);
  }

  /** The same for a refusal, whose text also goes to the log. */
  public static EtcdError refusal(Code code, Kind kind, String text) {
    return ofFlotilla(code, text).dueTo(kind, text, "");
  }

  public static EtcdError unsupported(String text) {
    return refusal(Code.UNIMPLEMENTED, Kind.UNSUPPORTED, text);
  }

  /** Clients get the same text for all limits of the load, so only the log names this one. */
  public static EtcdError overloaded(String reason, String setting) {
    return TOO_MANY_REQUESTS.dueTo(Kind.LIMIT, reason, setting);
  }

  public static EtcdError invalid(String text) {
    return ofFlotilla(Code.INVALID_ARGUMENT, text);
  }

  public static EtcdError malformed(String reason) {
    return new EtcdError(Code.INTERNAL, "grpc: error unmarshalling request: " + reason);
  }

  /** Kubernetes recognises this text, and reports an object that is too large. */
  public static EtcdError messageTooLarge(long sizeBytes, long maxBytes) {
    return new EtcdError(Code.RESOURCE_EXHAUSTED,
        "grpc: received message larger than max (%d vs. %d)".formatted(sizeBytes, maxBytes), TOO_LARGE.refusal);
  }

  /** The error with which a future has failed. Empty if the failure is a bug. */
  public static Optional<EtcdError> in(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof EtcdException refused ? Optional.of(refused.error()) : Optional.empty();
  }

  /** The Go client opens a stream again after "unavailable", but gives up its watchers after "resource exhausted". */
  public EtcdError forCallOf(Method method) {
    return equals(TOO_MANY_REQUESTS) && method.hasManyResponses() ? new EtcdError(Code.UNAVAILABLE, message, refusal) : this;
  }

  /** The same error for the client, with this cause for the log. {@code setting} is empty if none decides. */
  public EtcdError dueTo(Kind kind, String reason, String setting) {
    return new EtcdError(code, message, Optional.of(new Refusal.Cause(kind, reason, setting)));
  }

  public EtcdException exception() {
    return new EtcdException(this);
  }

  /** Throws this error unless the condition holds. */
  public void unless(boolean holds) {
    if (!holds) {
      throw exception();
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof EtcdError error && code == error.code && message.equals(error.message);
  }

  @Override
  public int hashCode() {
    return Objects.hash(code, message);
  }
}
