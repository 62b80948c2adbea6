package io.flotilla.http;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.flotilla.cluster.access.Permissions;
import io.flotilla.cluster.access.Secrets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** {@code /v1/session}: the console's logins. They are only in this node's memory, so they work without {@code meta}. Thread-safe. */
final class Logins {
  private static final Duration LIFETIME = Duration.ofHours(12);
  private static final int MAX_PER_NAME = 100;

  private record Login(Caller caller, long startedNanos) {}

  private record SessionJson(boolean accessControl, String name, @JsonUnwrapped Permissions permissions) {}

  private final HttpSettings settings;
  /** It has the port, because browsers share cookies between ports. */
  private final String cookieStart;
  /** By the hash of the cookie, the oldest first. */
  private final Map<String, Login> logins = new LinkedHashMap<>();

  Logins(HttpSettings settings) {
    this.settings = settings;
    cookieStart = "flotilla-" + settings.port() + "=";
  }

  Optional<Caller> callerOf(HttpRequest request) {
    return hashOf(request).flatMap(this::find);
  }

  private Optional<String> hashOf(HttpRequest request) {
    return request.getHeader("Cookie").stream().flatMap(header -> Stream.of(header.value().split(";"))).map(String::strip)
        .filter(cookie -> cookie.startsWith(cookieStart)).findFirst().map(Secrets::hash);
  }

  private synchronized Optional<Caller> find(String hash) {
    return Optional.ofNullable(logins.get(hash)).filter(login -> System.nanoTime() - login.startedNanos < LIFETIME.toNanos())
        .flatMap(login -> login.caller.latest().get()).map(now -> new Caller(now.name(), now.tokenId(), now.permissions(), () -> find(hash)));
  }

  synchronized CompletionStage<HttpResponse> session(Call call) {
    call.query();
    HttpResponse shown = Answers.json(new SessionJson(settings.controlsAccess(), call.caller().name(), call.caller().permissions()));
    return CompletableFuture.completedFuture(switch (call.method()) {
      case "POST" -> shown.addHeader(logIn(call));
      case "DELETE" -> {
        hashOf(call.request()).ifPresent(logins::remove);
        yield shown.addHeader(setCookie(cookieStart, Duration.ZERO));
      }
      default -> shown;
    });
  }

  private HttpHeader logIn(Call call) {
    if (call.request().getHeader("Authorization").isEmpty()) {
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

  private HttpHeader setCookie(String cookie, Duration lifetime) {
    return RawHeader.create("Set-Cookie",
        "%s; Path=/; Max-Age=%d; HttpOnly; SameSite=Strict%s".formatted(cookie, lifetime.toSeconds(), settings.tls().isPresent() ? "; Secure" : ""));
  }
}
