package io.flotilla.etcd.socket;

import io.flotilla.net.Allowance;
import io.flotilla.tls.TlsSettings;
import java.util.Optional;

/**
 * The port's part of {@code flotilla.etcd}. {@code application.conf} explains each value.
 *
 * @param maxElements in all lists of one request together
 */
public record PortSettings(String host, int port, Allowance connections, int maxCalls, int maxRequestBytes, int maxElements,
    long maxBytesInFlight, Optional<TlsSettings> tls) {
  /** What a connection may hold of requests, whatever the others hold. */
  public static final int ALLOWANCE_BYTES = 8 * 1024;
  /** For the unread answers to probes and scrapes, of all connections. */
  public static final int PROBE_BYTES = 512 * 1024;
  /** Enough for the answer to one probe, whatever the scrapes hold. */
  public static final int PROBE_ALLOWANCE_BYTES = 512;
}
