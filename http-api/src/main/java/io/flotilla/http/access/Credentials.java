package io.flotilla.http.access;

import io.flotilla.cluster.access.AccessClient;
import io.flotilla.cluster.access.AccessService;
import io.flotilla.cluster.access.Permissions;
import io.flotilla.cluster.access.Secrets;
import io.flotilla.http.Caller;
import io.flotilla.http.HttpSettings;
import io.flotilla.http.Problem;
import io.flotilla.http.Request;
import io.flotilla.tls.CommonName;
import java.util.Optional;

/** Finds the {@link Caller} of a request: by its token, or else by its cookie or its certificate. Thread-safe. */
public final class Credentials {

  /** No stored name has parentheses. */
  private static final String LOCAL_NAME = "(local)";
  private static final String BEARER = "Bearer ";
  static final int MAX_FAILURES = 10;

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
        ? header.filter(value -> value.regionMatches(true, 0, BEARER, 0, BEARER.length()))
            .flatMap(value -> ofToken(Secrets.hash(value.substring(BEARER.length()).strip())))
        : logins.callerOf(request).or(() -> request.tlsSession().flatMap(CommonName::of).flatMap(this::ofCertificate));
    return caller.orElseThrow(() -> refusalOf(request, header.isPresent()).refused());
  }

  private Problem refusalOf(Request request, boolean hasToken) {
    if (access.copy().isEmpty()) {
      return Problem.unavailable(AccessService.NO_NAMES, 1);
    }
    if (!hasToken) {
      return Problem.of(Problem.Kind.UNAUTHORIZED, "the request must have a valid token (Authorization: Bearer) or client certificate");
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
