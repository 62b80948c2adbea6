package io.flotilla.net;

import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The rules for the hosts of actor systems. Pekko puts them into URIs, and compares them as text. */
public final class Hosts {
  private static final String RULE = "must be an IP address, or a name of letters, digits, hyphens and dots; Pekko cannot use a name with _";

  private Hosts() {}

  /** The host as a URI has it: an IPv6 address is in brackets. */
  public static String inUri(String host) {
    return host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
  }

  /**
   * Like {@link #inUri}, for the host of an actor system.
   *
   * @param place names the setting in the message
   * @throws IllegalArgumentException Pekko cannot use the host
   */
  public static String checked(String place, String host) {
    try {
      if (inUri(host).equals(new URI("pekko://system@%s:1".formatted(inUri(host))).getHost())) {
        return inUri(host);
      }
    } catch (URISyntaxException _) {
      // Refused below.
    }
    throw new IllegalArgumentException("%s = %s: %s".formatted(place, host, RULE));
  }

  /** Whether the host is 0.0.0.0 or ::, in any spelling. Does not ask DNS. */
  public static boolean isWildcard(String host) {
    try {
      return InetAddress.ofLiteral(host).isAnyLocalAddress();
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /** Other spellings of the same machine: its IP addresses, and {@code localhost} for loopback. May wait for DNS. */
  public static List<String> aliasesOf(String host) {
    try {
      return Arrays.stream(InetAddress.getAllByName(host))
          .flatMap(address -> address.isLoopbackAddress() ? Stream.of("127.0.0.1", "localhost", "[::1]") : Stream.of(inUri(address.getHostAddress())))
          .filter(alias -> !alias.equals(host)).distinct().toList();
    } catch (UnknownHostException _) {
      return List.of();
    }
  }
}
