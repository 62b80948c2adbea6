package io.flotilla.cli.common;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import javax.net.ssl.SSLSocketFactory;

/**
 * Lets an {@code HttpsURLConnection} connect to a chosen address. That class asks for an unconnected socket, and gets a plain
 * one. So it adds TLS afterwards, and checks the host of its URL as usual. All other methods only delegate.
 */
final class SocketsToAddress extends SSLSocketFactory {
  private final SSLSocketFactory tls;
  private final InetAddress address;

  SocketsToAddress(SSLSocketFactory tls, InetAddress address) {
    this.tls = tls;
    this.address = address;
  }

  @Override
  public Socket createSocket() {
    return new Socket(Proxy.NO_PROXY) {
      @Override
      public void connect(SocketAddress usual, int timeoutMillis) throws IOException {
        super.connect(new InetSocketAddress(address, ((InetSocketAddress) usual).getPort()), timeoutMillis);
      }
    };
  }

  @Override
  public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
    return tls.createSocket(plain, host, port, autoClose);
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    return tls.createSocket(host, port);
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
    return tls.createSocket(host, port, localHost, localPort);
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    return tls.createSocket(host, port);
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) throws IOException {
    return tls.createSocket(host, port, localHost, localPort);
  }

  @Override
  public String[] getDefaultCipherSuites() {
    return tls.getDefaultCipherSuites();
  }

  @Override
  public String[] getSupportedCipherSuites() {
    return tls.getSupportedCipherSuites();
  }
}
