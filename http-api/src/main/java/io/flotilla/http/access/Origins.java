package io.flotilla.http.access;

import io.flotilla.http.HttpSettings;
import io.flotilla.http.Problem;
import io.flotilla.http.Request;
import io.flotilla.port.AllowedHosts;
import io.flotilla.traffic.Refusal;
import java.util.Optional;

/** Refuses what other websites send through a user's browser. Otherwise any page could write to a developer's local cluster. */
public final class Origins {
  private final AllowedHosts hosts;

  public Origins(HttpSettings settings) {
    hosts = settings.access().hosts().forPort(settings.tls().isPresent());
  }

  public void check(Request request) {
    boolean isOwn = request.header("Sec-Fetch-Site").map(site -> site.equals("same-origin") || site.equals("none"))
        .or(() -> request.header("Origin").map(origin -> origin.endsWith("://" + request.header("Host").orElse(""))))
        .orElse(true);
    if (!isOwn) {
      throw Problem.of(Problem.Kind.FORBIDDEN, "origin: a browser may use the API only from the node's own pages").refused();
    }
    Optional<String> refusal = hosts.refusalOf(request.host());
    if (refusal.isPresent()) {
      throw Problem.of(Problem.Kind.FORBIDDEN, refusal.get()).dueTo(Refusal.Kind.PERMISSION, AllowedHosts.SETTING).refused();
    }
  }
}
