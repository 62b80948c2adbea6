package io.flotilla.port;

import io.netty.util.NetUtil;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The values of the header {@code Host} that a port serves without a credential. Otherwise a website could point its own DNS name
 * at the node, and use the node through a visitor's browser (DNS rebinding). Immutable.
 */
public final class AllowedHosts {
  public static final String SETTING = "flotilla.http.allowed-hosts";
  public static final AllowedHosts ALL = new AllowedHosts(Optional.empty());

  /** In lower case. Empty: all. */
  private final Optional<List<String>> names;

  private AllowedHosts(Optional<List<String>> names) {
    this.names = names;
  }

  /** Allows IP addresses, {@code localhost} and these names. {@code *.example.com} stands for all names below that domain. */
  public static AllowedHosts of(Collection<String> given) {
    List<String> names = new ArrayList<>(List.of("localhost", "*.localhost"));
    given.forEach(name -> names.add(nameOf(name)));
    return new AllowedHosts(Optional.of(List.copyOf(names)));
  }

  /** A port with TLS allows all names, because the browser refuses a certificate that lacks the website's name. */
  public AllowedHosts forPort(boolean hasTls) {
    return hasTls ? ALL : this;
  }

  /** Empty if the host is allowed. It may have a port. No browser sends an empty one. */
  public Optional<String> refusalOf(String host) {
    if (names.isEmpty() || host.isEmpty() || host.startsWith("[") || isAllowed(nameOf(host))) {
      return Optional.empty();
    }
    return Optional.of("header Host: without access control, must be an IP address, localhost or a name in %s, not '%s'"
        .formatted(SETTING, host));
  }

  private boolean isAllowed(String name) {
    if (NetUtil.isValidIpV4Address(name)) {
      return true;
    }
    for (String allowed : names.orElseThrow()) {
      if (allowed.startsWith("*.") ? name.endsWith(allowed.substring(1)) : name.equals(allowed)) {
        return true;
      }
    }
    return false;
  }

  private static String nameOf(String host) {
    int colon = host.indexOf(':');
    String name = colon < 0 ? host : host.substring(0, colon);
    return (name.endsWith(".") ? name.substring(0, name.length() - 1) : name).toLowerCase(Locale.ROOT);
  }
}
