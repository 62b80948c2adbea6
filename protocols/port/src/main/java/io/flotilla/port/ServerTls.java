package io.flotilla.port;

import io.flotilla.tls.TlsFiles;
import io.netty.handler.ssl.SslHandler;
import javax.net.ssl.SSLEngine;

/**
 * The TLS of a port.
 *
 * @param asksForCertificate whether clients may prove their names by certificates. A client without one is accepted too
 */
public record ServerTls(TlsFiles files, boolean asksForCertificate) {
  /** It has no time limit of its own, because a protocol limits the handshake together with the first request. */
  SslHandler newHandler() {
    SSLEngine engine = files.context().createSSLEngine();
    engine.setUseClientMode(false);
    engine.setWantClientAuth(asksForCertificate);
    SslHandler handler = new SslHandler(engine);
    handler.setHandshakeTimeoutMillis(0);
    return handler;
  }
}
