package io.flotilla.http.access;

import io.flotilla.cluster.access.AccessClient;
import io.flotilla.cluster.access.AccessService;
import io.flotilla.cluster.access.Permissions;
import io.flotilla.cluster.access.Secrets;
import io.flotilla.http.Caller;
import io.flotilla.http.ClientConnection;
import io.flotilla.http.HttpSettings;
import io.flotilla.http.Problem;
import io.flotilla.http.Request;
import io.flotilla.tls.CommonName;
import io.flotilla.traffic.Refusal;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Finds the {@link Caller} of a request: by its token, or else by its cookie or its certificate. Thread-safe. */
public final class Credentials {

  /** No stored name has parentheses. */
  private static final String LOCAL_NAME = "(local)";
  private static final String BEARER = "Bearer ";
  static final int MAX_FAILURES = 10;
  private static final long LOOK_AGAIN_MILLIS = 100;

  private final HttpSettings settings;
  private final AccessClient access;
  private final String localHash;
  private final Logins logins;
  private final MinuteCounts failures = new MinuteCounts();

  public Credentials(HttpSettings settings, AccessClient access, String localToken, Logins logins) {
    this.settings = settings;
    this.access = access;
    this.localHash = Secrets.hash(localToken);
    this.logins = logins;
  }

  /** Refuses the request if it has no valid credential. The refusal does not tell what is wrong with it. */
  public Caller callerOf(Request request) {
    if (!settings.controlsAccess()) {
      return Caller.UNCHECKED;
    }
    Optional<String> header = request.header("Authorization");
    Optional<Caller> caller = header.isPresent()
        ? header.flatMap(Credentials::hashOfToken).flatMap(this::ofToken)
        : logins.callerOf(request).or(() -> request.tlsSession().flatMap(CommonName::of).flatMap(this::ofCertificate));
    return caller.orElseThrow(() -> refusalOf(request, header.isPresent()).refused());
  }

  private static Optional<String> hashOfToken(String header) {
    boolean isBearer = header.regionMatches(true, 0, BEARER, 0, BEARER.length());
    return isBearer ? Optional.of(Secrets.hash(header.substring(BEARER.length()).strip())) : Optional.empty();
  }

  /** True after a start, until the node has read the users. The local token needs none. */
  public boolean needsMissingUsers(Request request) {
    if (!settings.controlsAccess() || access.copy().isPresent()) {
      return false;
    }
    return !request.header("Authorization").flatMap(Credentials::hashOfToken).equals(Optional.of(localHash));
  }

  /** Completes on the connection's thread once the node has the users, the time is up, or the client has left. */
  public CompletionStage<Void> awaitUsers(Request request, Duration limit) {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    lookForUsers(request.connection(), System.nanoTime() + limit.toNanos(), ended);
    return ended;
  }

  private void lookForUsers(ClientConnection connection, long deadlineNanos, CompletableFuture<Void> ended) {
    if (access.copy().isPresent() || System.nanoTime() - deadlineNanos >= 0 || !connection.awaitsResponse()) {
      ended.complete(null);
    } else {
      CompletableFuture.delayedExecutor(LOOK_AGAIN_MILLIS, TimeUnit.MILLISECONDS, connection.thread())
          .execute(() -> lookForUsers(connection, deadlineNanos, ended));
    }
  }

  private Problem refusalOf(Request request, boolean hasToken) {
    if (access.copy().isEmpty()) {
      return Problem.unavailable(AccessService.NO_NAMES, 1);
    }
    if (!hasToken) {
      return Problem.of(Problem.Kind.UNAUTHORIZED, "the request must have a valid token (Authorization: Bearer) or client certificate")
          .dueTo(Refusal.Kind.CREDENTIALS, "flotilla.access");
    }
    return failures.add(AuditLog.addressOf(request)) > MAX_FAILURES ? Problem.tooManyFailures(MinuteCounts.WINDOW.toSeconds())
        : Problem.of(Problem.Kind.INVALID_TOKEN, "the request's token (Authorization: Bearer) is unknown, expired or revoked");
  }

  private Optional<Caller> ofToken(String hash) {
    if (hash.equals(localHash)) {
      return Optional.of(new Caller(LOCAL_NAME, "local", Permissions.ALL, () -> ofToken(hash)));
    }
    return access.copy().flatMap(list -> Optional.ofNullable(list.tokens().get(hash))
        .filter(token -> token.isValidAt(System.currentTimeMillis()))
        .map(token -> new Caller(token.name(), token.id(), list.names().get(token.name()), () -> ofToken(hash))));
  }

  private Optional<Caller> ofCertificate(String name) {
    return access.copy().map(list -> list.names().get(name)).map(permissions -> new Caller(name, "", permissions, () -> ofCertificate(name)));
  }
}
