package io.flotilla.cli.common;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URL;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/**
 * Opens connections to each address of an endpoint's host. By itself, the JDK uses only the first one, for which an empty
 * address stands here. The URL always keeps its host, because TLS and the header {@code Host} need the name. Thread-safe.
 */
final class NodeAddresses {
  private final URI node;
  private final Optional<SSLSocketFactory> trusted;
  /** The JDK reuses a connection only for the same factory. */
  private final Map<InetAddress, SSLSocketFactory> factories = new ConcurrentHashMap<>();
  private volatile Optional<InetAddress> lastGood = Optional.empty();

  NodeAddresses(URI node, Optional<SSLSocketFactory> trusted) {
    this.node = node;
    this.trusted = trusted;
  }

  /** At least one address. The one that has answered last comes first. */
  List<Optional<InetAddress>> inOrder() {
    List<Optional<InetAddress>> all = new ArrayList<>(List.of(Optional.empty()));
    try {
      if (isDirect()) {
        Arrays.stream(InetAddress.getAllByName(node.getHost())).skip(1).map(Optional::of).forEach(all::add);
      }
    } catch (UnknownHostException _) {
      // The connection fails for the same reason.
    }
    Collections.rotate(all, -Math.max(0, all.indexOf(lastGood)));
    return all;
  }

  /** Where a connection to this address ends. Empty if a proxy chooses that, or if the host is unknown. */
  Optional<InetSocketAddress> serverAt(Optional<InetAddress> address) {
    if (!isDirect()) {
      return Optional.empty();
    }
    int standardPort = node.getScheme().equalsIgnoreCase("https") ? 443 : 80;
    int port = node.getPort() < 0 ? standardPort : node.getPort();
    InetSocketAddress server = address.map(chosen -> new InetSocketAddress(chosen, port))
        .orElseGet(() -> new InetSocketAddress(node.getHost(), port));
    return server.isUnresolved() ? Optional.empty() : Optional.of(server);
  }

  private boolean isDirect() {
    return ProxySelector.getDefault().select(node).getFirst().type() == Proxy.Type.DIRECT;
  }

  void onAnswered(Optional<InetAddress> address) {
    lastGood = address;
  }

  /** Uses the JDK's old HTTP client. The new one takes a quarter of a second to load, which is most of a command's run time. */
  HttpURLConnection open(Optional<InetAddress> address, String path) throws IOException {
    URL url = node.resolve(path).toURL();
    if (address.isPresent() && url.getProtocol().equals("http")) {
      // This client takes an address only as that of a proxy. Every server must accept such a request (RFC 9112 §3.2.2).
      int port = url.getPort() < 0 ? url.getDefaultPort() : url.getPort();
      String literal = address.get().getHostAddress(); // Otherwise the client would look the name up again.
      return (HttpURLConnection) url.openConnection(new Proxy(Proxy.Type.HTTP, new InetSocketAddress(literal, port)));
    }
    HttpURLConnection connection = (HttpURLConnection) url.openConnection();
    if (connection instanceof HttpsURLConnection secure) {
      SSLSocketFactory tls = trusted.orElseGet(secure::getSSLSocketFactory);
      secure.setSSLSocketFactory(address.isEmpty() ? tls
          : factories.computeIfAbsent(address.get(), chosen -> new SocketsToAddress(tls, chosen)));
    }
    return connection;
  }
}
