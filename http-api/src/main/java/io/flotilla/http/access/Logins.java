package io.flotilla.http.access;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.flotilla.cluster.access.Permissions;
import io.flotilla.cluster.access.Secrets;
import io.flotilla.http.Answers;
import io.flotilla.http.Call;
import io.flotilla.http.Caller;
import io.flotilla.http.HttpSettings;
import io.flotilla.http.Problem;
import io.flotilla.http.Request;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * {@code /v1/session}: the console's logins, and the one-time tokens of login links. They are only in this node's memory, so they work
 * without {@code meta}. Thread-safe.
 */
public final class Logins {
  private static final Duration LIFETIME = Duration.ofHours(12);
  private static final Duration LINK_LIFETIME = Duration.ofMinutes(2);
  private static final int MAX_PER_NAME = 100;

  private record Login(Caller caller, long endNanos) {
    boolean hasEnded() {
      return System.nanoTime() - endNanos >= 0;
    }

    /** Empty after the end of the login, or of its token. */
    Optional<Caller> latest() {
      return hasEnded() ? Optional.empty() : caller.latest().get();
    }
  }

  private record SessionJson(boolean accessControl, boolean anonymous, String name, String tokenId,
      @JsonUnwrapped Permissions permissions) {}

  private record LinkJson(String token, long ttlMillis) {}

  private final HttpSettings settings;
  /** It has the port, because browsers share cookies between ports. */
  private final String cookieStart;
  /** By the hash of the cookie, the oldest first. */
  private final Map<String, Login> logins = new LinkedHashMap<>();
  /** By the hash of the one-time token, the oldest first. */
  private final Map<String, Login> links = new LinkedHashMap<>();
  /** Spares the requests with ordinary tokens the lock. */
  private volatile boolean hasLinks;

  public Logins(HttpSettings settings) {
    this.settings = settings;
    cookieStart = "flotilla-" + settings.port() + "=";
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/session", RequiredPermission.NAME, this::show),
        Route.post("/v1/session", RequiredPermission.NAME, this::logIn),
        Route.delete("/v1/session", RequiredPermission.NAME, this::logOut),
        Route.post("/v1/session/links", RequiredPermission.NAME, this::addLink));
  }

  Optional<Caller> callerOf(Request request) {
    return request.header("Cookie").isEmpty() ? Optional.empty() : hashOf(request).flatMap(this::find);
  }

  boolean hasLink(String token) {
    if (!hasLinks) {
      return false;
    }
    synchronized (this) {
      return links.containsKey(Secrets.hash(token));
    }
  }

  /** The creator of the link whose token has this hash. The token is not valid again. */
  Optional<Caller> useLink(String hash) {
    return hasLinks ? removeLink(hash).flatMap(Login::latest) : Optional.empty();
  }

  private synchronized Optional<Login> removeLink(String hash) {
    Optional<Login> link = Optional.ofNullable(links.remove(hash));
    links.values().removeIf(Login::hasEnded);
    hasLinks = !links.isEmpty();
    return link;
  }

  private Optional<String> hashOf(Request request) {
    return request.header("Cookie").stream().flatMap(header -> Stream.of(header.split(";"))).map(String::strip)
        .filter(cookie -> cookie.startsWith(cookieStart)).findFirst().map(Secrets::hash);
  }

  private synchronized Optional<Caller> find(String hash) {
    return Optional.ofNullable(logins.get(hash)).flatMap(Login::latest)
        .map(now -> new Caller(now.name(), now.tokenId(), now.permissions(), () -> find(hash)));
  }

  private CompletionStage<Response> show(Call call) {
    call.query();
    Caller caller = call.caller();
    return CompletableFuture.completedFuture(Answers.json(
        new SessionJson(settings.controlsAccess(), caller.isAnonymous(), caller.name(), caller.tokenId(), caller.permissions())));
  }

  private CompletionStage<Response> logIn(Call call) {
    return show(call).thenApply(shown -> shown.withHeader("Set-Cookie", newLogin(call)));
  }

  private CompletionStage<Response> logOut(Call call) {
    return show(call).thenApply(shown -> shown.withHeader("Set-Cookie", endLogin(call)));
  }

  private synchronized String endLogin(Call call) {
    hashOf(call.request()).ifPresent(logins::remove);
    return setCookie(cookieStart, Duration.ZERO);
  }

  private synchronized String newLogin(Call call) {
    String cookie = cookieStart + Secrets.create();
    add(logins, cookie, call, LIFETIME);
    return setCookie(cookie, LIFETIME);
  }

  private synchronized CompletionStage<Response> addLink(Call call) {
    call.query();
    String token = "flotilla_link_" + Secrets.create();
    add(links, token, call, LINK_LIFETIME);
    hasLinks = true;
    return CompletableFuture.completedFuture(Answers.json(new LinkJson(token, LINK_LIFETIME.toMillis())).withStatus(201));
  }

  /** A cookie is not enough. Otherwise a login could prolong itself. */
  private static void add(Map<String, Login> table, String secret, Call call, Duration lifetime) {
    call.caller().checkHasToken("a login");
    if (call.request().header("Authorization").isEmpty()) {
      throw Problem.badRequest("header Authorization: missing; a login needs a token").refused();
    }
    List<String> earlier = table.keySet().stream().filter(hash -> table.get(hash).caller.name().equals(call.caller().name())).toList();
    if (earlier.size() >= MAX_PER_NAME) {
      table.remove(earlier.getFirst());
    }
    table.put(Secrets.hash(secret), new Login(call.caller(), System.nanoTime() + lifetime.toNanos()));
  }

  private String setCookie(String cookie, Duration lifetime) {
    return "%s; Path=/; Max-Age=%d; HttpOnly; SameSite=Strict%s".formatted(cookie, lifetime.toSeconds(), settings.tls().isPresent() ? "; Secure" : "");
  }
}
