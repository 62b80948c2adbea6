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

/** {@code /v1/session}: the console's logins. They are only in this node's memory, so they work without {@code meta}. Thread-safe. */
public final class Logins {
  private static final Duration LIFETIME = Duration.ofHours(12);
  private static final int MAX_PER_NAME = 100;

  private record Login(Caller caller, long startedNanos) {}

  private record SessionJson(boolean accessControl, String name, @JsonUnwrapped Permissions permissions) {}

  private final HttpSettings settings;
  /** It has the port, because browsers share cookies between ports. */
  private final String cookieStart;
  /** By the hash of the cookie, the oldest first. */
  private final Map<String, Login> logins = new LinkedHashMap<>();

  public Logins(HttpSettings settings) {
    this.settings = settings;
    cookieStart = "flotilla-" + settings.port() + "=";
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/session", RequiredPermission.NAME, this::show),
        Route.post("/v1/session", RequiredPermission.NAME, this::logIn),
        Route.delete("/v1/session", RequiredPermission.NAME, this::logOut));
  }

  Optional<Caller> callerOf(Request request) {
    return hashOf(request).flatMap(this::find);
  }

  private Optional<String> hashOf(Request request) {
    return request.header("Cookie").stream().flatMap(header -> Stream.of(header.split(";"))).map(String::strip)
        .filter(cookie -> cookie.startsWith(cookieStart)).findFirst().map(Secrets::hash);
  }

  private synchronized Optional<Caller> find(String hash) {
    return Optional.ofNullable(logins.get(hash)).filter(login -> System.nanoTime() - login.startedNanos < LIFETIME.toNanos())
        .flatMap(login -> login.caller.latest().get()).map(now -> new Caller(now.name(), now.tokenId(), now.permissions(), () -> find(hash)));
  }

  private CompletionStage<Response> show(Call call) {
    call.query();
    return CompletableFuture.completedFuture(
        Answers.json(new SessionJson(settings.controlsAccess(), call.caller().name(), call.caller().permissions())));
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
    if (call.request().header("Authorization").isEmpty()) {
      throw Problem.badRequest("header Authorization: missing; a login needs a token").refused();
    }
    List<String> earlier = logins.keySet().stream().filter(hash -> logins.get(hash).caller.name().equals(call.caller().name())).toList();
    if (earlier.size() >= MAX_PER_NAME) {
      logins.remove(earlier.getFirst());
    }
    String cookie = cookieStart + Secrets.create();
    logins.put(Secrets.hash(cookie), new Login(call.caller(), System.nanoTime()));
    return setCookie(cookie, LIFETIME);
  }

  private String setCookie(String cookie, Duration lifetime) {
    return "%s; Path=/; Max-Age=%d; HttpOnly; SameSite=Strict%s".formatted(cookie, lifetime.toSeconds(), settings.tls().isPresent() ? "; Secure" : "");
  }
}
