package io.flotilla.tls;

import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import javax.net.ssl.SSLSocket;

/**
 * Adds TLS to a blocking connection between nodes. Each method returns the socket that carries the data. If TLS is
 * {@linkplain TlsFiles#isHandshakeOnly only for the handshake}, that is the plain one, and the method blocks up to its timeout.
 */
public final class NodeSockets {
  private NodeSockets() {}

  public static Socket ofServer(TlsFiles tls, Socket plain, boolean needsClientCertificate) throws IOException {
    SSLSocket secure = (SSLSocket) tls.context().getSocketFactory().createSocket(plain, null, true);
    secure.setNeedClientAuth(needsClientCertificate);
    if (!tls.isHandshakeOnly(plain.getInetAddress())) {
      return secure;
    }
    secure.getOutputStream().write(TlsFiles.END_OF_TLS);
    return plain;
  }

  public static Socket ofClient(TlsFiles tls, Socket plain, String host) throws IOException {
    Socket secure = tls.context().getSocketFactory().createSocket(plain, host, plain.getPort(), true);
    if (!tls.isHandshakeOnly(plain.getInetAddress())) {
      return secure;
    }
    if (secure.getInputStream().read() != TlsFiles.END_OF_TLS) {
      throw new EOFException("the other node has not confirmed the handshake");
    }
    return plain;
  }
}
