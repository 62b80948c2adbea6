package io.flotilla.http.access;

import io.flotilla.http.HttpSettings;
import io.flotilla.http.Problem;
import io.flotilla.http.Request;
import io.netty.util.NetUtil;
import java.net.InetAddress;

/** Refuses what other websites send through a user's browser. Otherwise any page could write to a developer's local cluster. */
public final class Origins {
  /** Without credentials and TLS, a website could point its own DNS name at the loopback address. */
  private final boolean checksHost;

  public Origins(HttpSettings settings) {
    checksHost = !settings.controlsAccess() && settings.tls().isEmpty() && HttpSettings.hasAddress(settings.host(), InetAddress::isLoopbackAddress);
  }

  public void check(Request request) {
    boolean isOwn = request.header("Sec-Fetch-Site").map(site -> site.equals("same-origin") || site.equals("none"))
        .or(() -> request.header("Origin").map(origin -> origin.endsWith("://" + request.header("Host").orElse(""))))
        .orElse(true);
    if (!isOwn) {
      throw Problem.of(Problem.Kind.FORBIDDEN, "origin: a browser may use the API only from the node's own pages").refused();
    }
    String host = request.host();
    if (checksHost && !host.equals("localhost") && !host.startsWith("[") && !NetUtil.isValidIpV4Address(host)) {
      throw Problem.of(Problem.Kind.FORBIDDEN,
          "header Host: must be localhost or an IP address unless flotilla.access = on, not '%s'".formatted(host)).refused();
    }
  }
}
