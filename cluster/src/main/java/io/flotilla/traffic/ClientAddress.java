package io.flotilla.traffic;

import java.net.InetSocketAddress;
import java.net.SocketAddress;

/** The client's end of a connection. A port creates it once per connection, so that requests need no formatting. */
public record ClientAddress(String host, String hostAndPort) {
  public static final ClientAddress UNKNOWN = new ClientAddress("unknown", "unknown");

  /** Accepts null, which a closed socket may report. */
  public static ClientAddress of(SocketAddress address) {
    if (!(address instanceof InetSocketAddress inet) || inet.isUnresolved()) {
      return UNKNOWN;
    }
    String host = inet.getAddress().getHostAddress();
    return new ClientAddress(host, (host.contains(":") ? "[" + host + "]" : host) + ":" + inet.getPort());
  }
}
