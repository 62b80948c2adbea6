package io.flotilla.zookeeper.socket;

import io.flotilla.tls.TlsSettings;
import java.util.Optional;

/**
 * The port's part of {@code flotilla.zookeeper}. {@code application.conf} explains each value.
 *
 * @param maxBytesInFlight for the requests of all connections, and as much again for their unsent answers
 */
public record PortSettings(String host, int port, int maxConnections, int maxFrameBytes, long maxBytesInFlight,
    Optional<TlsSettings> tls, SaslUsers saslUsers) {
  /** Whether a client can prove who it is. */
  public boolean canAuthenticate() {
    return acceptsCertificates() || !saslUsers.isEmpty();
  }

  boolean acceptsCertificates() {
    return tls.filter(files -> !files.authorities().isEmpty()).isPresent();
  }
}
