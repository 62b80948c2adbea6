package io.flotilla.port;

import io.flotilla.tls.TlsFiles;
import io.netty.handler.ssl.SslHandler;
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
  public ServerTls(TlsFiles files, boolean asksForCertificate) {
    this(files, asksForCertificate, List.of());
  }

  /** It has no time limit of its own, because a protocol limits the handshake together with the first request. */
  SslHandler newHandler() {
    SSLEngine engine = files.context().createSSLEngine();
    engine.setUseClientMode(false);
    engine.setWantClientAuth(asksForCertificate);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setApplicationProtocols(protocols.toArray(String[]::new));
    engine.setSSLParameters(parameters);
    SslHandler handler = new SslHandler(engine);
    handler.setHandshakeTimeoutMillis(0);
    return handler;
  }
}
