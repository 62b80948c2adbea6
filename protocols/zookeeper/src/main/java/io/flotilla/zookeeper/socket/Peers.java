package io.flotilla.zookeeper.socket;

import io.flotilla.port.Link;
import io.flotilla.zookeeper.wire.Identity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** Identifies the client of a connection. */
final class Peers {
  private Peers() {}

  /** The client's address, and the subject of its certificate if it has one. */
  static List<Identity> identitiesOf(Link link) {
    String address = link.peer().getAddress().getHostAddress().replaceFirst("%.*", ""); // An IPv6 address may name its interface.
    return Stream.concat(Stream.of(new Identity(Identity.IP, address)), link.tlsSession().flatMap(Peers::subjectOf).stream()).toList();
  }

  private static Optional<Identity> subjectOf(SSLSession tls) {
    try {
      return Optional.of(new Identity(Identity.X509, tls.getPeerPrincipal().getName()));
    } catch (SSLPeerUnverifiedException _) {
      return Optional.empty();
    }
  }
}
