package io.flotilla.soak.load;

import io.flotilla.client.Flotilla;
import io.flotilla.soak.host.Credentials;
import io.flotilla.soak.host.Host;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The nodes that one client knows. */
record Route(List<Host> hosts, Credentials credentials) {
  /** Shorter than many faults, so that the histories have writes with an unknown outcome. */
  static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** One route to each host, and lastly one to all. */
  static List<Route> all(List<Host> hosts, Credentials credentials) {
    return Stream.concat(hosts.stream().map(List::of), Stream.of(hosts)).map(known -> new Route(known, credentials)).toList();
  }

  String name() {
    return hosts.size() == 1 ? hosts.getFirst().name() : "any node";
  }

  List<String> endpoints(String scheme, int port) {
    return hosts.stream().map(host -> scheme + host.address() + ":" + port).toList();
  }

  Flotilla thinClient() {
    return thinClient(credentials.token());
  }

  Flotilla thinClient(String token) {
    return Flotilla.at(endpoints("https://", Host.HTTP_PORT)).token(token)
        .trust(credentials.certificates().authority()).timeout(TIMEOUT).build();
  }
}
