package io.flotilla.http.access;

import io.flotilla.cluster.access.AccessService;
import io.flotilla.cluster.access.Secrets;
import io.flotilla.cluster.access.Users;
import io.flotilla.http.Caller;
import io.flotilla.http.ClientConnection;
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
  private static final String BEARER = "Bearer ";
  static final int MAX_FAILURES = 10;
  private static final long LOOK_AGAIN_MILLIS = 100;

  private final Users users;
  private final Optional<Caller> anonymous;
  private final Logins logins;
  private final MinuteCounts failures = new MinuteCounts();

  public Credentials(Users users, Logins logins) {
    this.users = users;
    this.anonymous = users.anonymous().map(identity -> Caller.anonymous(identity.permissions()));
    this.logins = logins;
  }

  /**
   * Refuses a wrong token, and with access control a request without a credential. The refusal does not tell what is wrong with a
   * token. The cookie of a login that has ended counts as no credential.
   */
  public Caller callerOf(Request request) {
    Optional<String> header = request.header("Authorization");
    if (header.isPresent()) {
      return tokenOf(header.get()).map(Secrets::hash).flatMap(hash -> logins.useLink(hash).or(() -> ofToken(hash)))
          .orElseThrow(() -> refusalOf(request, true).refused());
    }
    Optional<Caller> loggedIn = logins.callerOf(request);
    if (anonymous.isPresent()) {
      return loggedIn.orElse(anonymous.get());
    }
    return loggedIn.or(() -> request.tlsSession().flatMap(CommonName::of).flatMap(this::ofCertificate))
        .orElseThrow(() -> refusalOf(request, false).refused());
  }

  private static Optional<String> tokenOf(String header) {
    boolean isBearer = header.regionMatches(true, 0, BEARER, 0, BEARER.length());
    return isBearer ? Optional.of(header.substring(BEARER.length()).strip()) : Optional.empty();
  }

  /** True until the node has read the users, unless the request's credential needs none. */
  public boolean needsMissingUsers(Request request) {
    Optional<String> token = request.header("Authorization").map(header -> tokenOf(header).orElse(header));
    return !(token.isPresent() && logins.hasLink(token.get())) && users.lacksListFor(token);
  }

  /** Completes on the connection's thread once the node has the users, the time is up, or the client has left. */
  public CompletionStage<Void> awaitUsers(Request request, Duration limit) {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    lookForUsers(request.connection(), System.nanoTime() + limit.toNanos(), ended);
    return ended;
  }

  private void lookForUsers(ClientConnection connection, long deadlineNanos, CompletableFuture<Void> ended) {
    if (!users.lacksList() || System.nanoTime() - deadlineNanos >= 0 || !connection.awaitsResponse()) {
      ended.complete(null);
    } else {
      CompletableFuture.delayedExecutor(LOOK_AGAIN_MILLIS, TimeUnit.MILLISECONDS, connection.thread())
          .execute(() -> lookForUsers(connection, deadlineNanos, ended));
    }
  }

  private Problem refusalOf(Request request, boolean hasToken) {
    if (users.lacksList()) {
      return Problem.unavailable(AccessService.NO_NAMES, 1);
    }
    if (!hasToken) {
      return Problem.of(Problem.Kind.UNAUTHORIZED,
          "the request must have a valid token (Authorization: Bearer) or client certificate. " + Caller.TOKEN_ADVICE)
          .dueTo(Refusal.Kind.CREDENTIALS, "flotilla.access");
    }
    return failures.add(AuditLog.addressOf(request)) > MAX_FAILURES ? Problem.tooManyFailures(MinuteCounts.WINDOW.toSeconds())
        : Problem.of(Problem.Kind.INVALID_TOKEN,
            "the request's token (Authorization: Bearer) is unknown, expired or revoked. " + Caller.TOKEN_ADVICE);
  }

  private Optional<Caller> ofToken(String hash) {
    return users.ofToken(hash).map(user -> new Caller(user.name(), user.tokenId(), user.permissions(), () -> ofToken(hash)));
  }

  private Optional<Caller> ofCertificate(String name) {
    return users.ofCertificate(name).map(user -> new Caller(name, "", user.permissions(), () -> ofCertificate(name)));
  }
}
