package io.flotilla.http.access;

import io.flotilla.http.HttpSettings;
import io.flotilla.http.Problem;
import java.net.InetAddress;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/** Refuses what other websites send through a user's browser. Otherwise any page could write to a developer's local cluster. */
public final class Origins {
  /** Without credentials and TLS, a website could point its own DNS name at the loopback address. */
  private final boolean checksHost;

  public Origins(HttpSettings settings) {
    checksHost = !settings.controlsAccess() && settings.tls().isEmpty() && HttpSettings.hasAddress(settings.host(), InetAddress::isLoopbackAddress);
  }

  public void check(HttpRequest request) {
    String site = null;
    String origin = null;
    for (HttpHeader header : request.getHeaders()) {
      switch (header.lowercaseName()) {
        case "sec-fetch-site" -> site = header.value();
        case "origin" -> origin = header.value();
        default -> { }
      }
    }
    boolean isOwn = site != null ? site.equals("same-origin") || site.equals("none")
        : origin == null || origin.endsWith("://" + request.getHeader("Host").map(HttpHeader::value).orElse(""));
    if (!isOwn) {
      throw Problem.of(Problem.Kind.FORBIDDEN, "origin: a browser may use the API only from the node's own pages").refused();
    }
    var host = request.getUri().getHost();
    if (checksHost && host.isNamedHost() && !host.address().equals("localhost")) {
      throw Problem.of(Problem.Kind.FORBIDDEN,
          "header Host: must be localhost or an IP address unless flotilla.access = on, not '%s'".formatted(host.address())).refused();
    }
  }
}
