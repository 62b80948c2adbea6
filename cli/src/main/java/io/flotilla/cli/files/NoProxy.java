package io.flotilla.cli.files;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The hosts that are reached directly: loopback, and the entries of {@code NO_PROXY}. An entry is {@code *}, a network
 * such as {@code 10.0.0.0/8}, or a domain or an address with an optional port. Any other entry matches nothing, because
 * it may be meant for another program. Names are never resolved.
 */
record NoProxy(List<String> entries) {
  private static final Pattern NETWORK = Pattern.compile("(.+)/(\\d{1,3})");
  private static final Pattern WITH_PORT = Pattern.compile("(\\[.+]|[^:]+):(\\d{1,5})");

  static NoProxy parse(String text) {
    return new NoProxy(List.of(text.toLowerCase(Locale.ROOT).split("[,\\s]+")));
  }

  /** The URL must have a port. */
  boolean covers(URI url) {
    String host = url.getHost().toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    boolean isLoopback = addressOf(host).map(InetAddress::isLoopbackAddress).orElse(isInDomain(host, "localhost"));
    return isLoopback || entries.stream().anyMatch(entry -> entry.equals("*") || matches(entry, host, url.getPort()));
  }

  /** Empty for a host name. */
  static Optional<InetAddress> addressOf(String host) {
    try {
      return Optional.of(InetAddress.ofLiteral(host));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static boolean matches(String entry, String host, int port) {
    Matcher withPort = WITH_PORT.matcher(entry);
    if (withPort.matches()) {
      return Integer.parseInt(withPort.group(2)) == port && matches(withPort.group(1), host, port);
    }
    Optional<InetAddress> address = addressOf(host);
    if (address.isEmpty()) {
      return isInDomain(host, entry.replaceAll("^\\*?\\.|\\.$", ""));
    }
    Matcher network = NETWORK.matcher(entry);
    if (network.matches()) {
      int prefixBits = Integer.parseInt(network.group(2));
      return addressOf(network.group(1)).map(base -> isInNetwork(address.get(), base, prefixBits)).orElse(false);
    }
    return address.equals(addressOf(entry));
  }

  private static boolean isInDomain(String host, String domain) {
    return host.equals(domain) || host.endsWith("." + domain);
  }

  private static boolean isInNetwork(InetAddress address, InetAddress base, int prefixBits) {
    int bytes = address.getAddress().length;
    BigInteger difference = new BigInteger(1, address.getAddress()).xor(new BigInteger(1, base.getAddress()));
    return bytes == base.getAddress().length && difference.bitLength() <= bytes * Byte.SIZE - prefixBits;
  }
}
