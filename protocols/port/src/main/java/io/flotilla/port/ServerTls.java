package io.flotilla.port;

import io.flotilla.net.Memory;
import io.flotilla.tls.TlsFiles;
import java.net.InetSocketAddress;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * The TLS of a port.
 *
 * @param asksForCertificate whether clients may prove their names by certificates. A client without one is accepted too
 * @param protocols those that a client may choose in the handshake (ALPN), the preferred one first
 */
public record ServerTls(TlsFiles files, boolean asksForCertificate, List<String> protocols) {
  /** The engine with its session, an incomplete record, and an encrypted copy of a write. */
  private static final Memory OF_CONNECTION = Memory.ofKibibytes(24, 64);

  public ServerTls(TlsFiles files, boolean asksForCertificate) {
    this(files, asksForCertificate, List.of());
  }

  /** What TLS adds to a connection. */
  public static Memory memoryIf(boolean hasTls) {
    return hasTls ? OF_CONNECTION : Memory.NONE;
  }

  SSLEngine newEngine(InetSocketAddress peer) {
    SSLEngine engine = files.serverEngineFor(peer.getHostString());
    engine.setWantClientAuth(asksForCertificate);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setApplicationProtocols(protocols.toArray(String[]::new));
    engine.setSSLParameters(parameters);
    return engine;
  }
}
