package io.flotilla.cli.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.settings.SettingsReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The proxy of {@code HTTPS_PROXY}, which tunnels TLS connections. No message shows its password. */
final class HttpsProxy extends ProxySelector {
  private static final int USUAL_PORT = 80;
  /** {@link URI} would refuse a host with an underscore, which is common among containers. */
  private static final Pattern FORM = Pattern.compile(
      "(?i:http://)?(?:(?<login>[^/]*)@)?(?<host>[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(?<port>[1-9]\\d{0,4}))?/?");
  private static final Pattern BAD_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");

  private final String variable;
  private final InetSocketAddress address;
  private final Optional<String> authorization;
  private final NoProxy exempt;

  private HttpsProxy(String variable, InetSocketAddress address, Optional<String> authorization, NoProxy exempt) {
    this.variable = variable;
    this.address = address;
    this.authorization = authorization;
    this.exempt = exempt;
  }

  /** Empty if no endpoint needs a proxy. The variable is then not checked, because it is meant for other programs. */
  static Optional<HttpsProxy> of(List<URI> endpoints, Map<String, String> environment) throws IOException {
    String variable = spellingOf("HTTPS_PROXY", environment);
    String url = environment.getOrDefault(variable, "").strip();
    NoProxy exempt = NoProxy.parse(environment.getOrDefault(spellingOf("NO_PROXY", environment), ""));
    if (url.isEmpty() || endpoints.stream().noneMatch(endpoint -> needsProxy(endpoint, exempt))) {
      return Optional.empty();
    }
    Matcher form = FORM.matcher(url);
    if (!form.matches() || portOf(form) > SettingsReader.MAX_PORT || BAD_ESCAPE.matcher(url).find()) {
      throw new IOException(variable + ": must be http://HOST:PORT or http://USER:PASSWORD@HOST:PORT, with %25 for % "
          + "and %2F for / in the password. To connect directly, add the store's host to NO_PROXY");
    }
    return Optional.of(new HttpsProxy(variable, InetSocketAddress.createUnresolved(form.group("host"), portOf(form)),
        Optional.ofNullable(form.group("login")).map(HttpsProxy::authorizationOf), exempt));
  }

  boolean isUsedFor(URI url) {
    return needsProxy(url, exempt);
  }

  /** The value of {@code Proxy-Authorization}. The JDK's client sends this header only to the proxy. */
  Optional<String> authorization() {
    return authorization;
  }

  @Override
  public List<Proxy> select(URI url) {
    return List.of(isUsedFor(url) ? new Proxy(Proxy.Type.HTTP, address) : Proxy.NO_PROXY);
  }

  @Override
  public void connectFailed(URI url, SocketAddress proxy, IOException failure) {
    // There is no other proxy to choose. The request reports the failure.
  }

  @Override
  public String toString() {
    return "the proxy %s:%s of %s".formatted(address.getHostString(), address.getPort(), variable);
  }

  private static boolean needsProxy(URI url, NoProxy exempt) {
    return url.getScheme().equals("https") && !exempt.covers(url);
  }

  /** As in curl, the name in lower case comes first. */
  private static String spellingOf(String name, Map<String, String> environment) {
    String lower = name.toLowerCase(Locale.ROOT);
    return environment.getOrDefault(lower, "").isBlank() ? name : lower;
  }

  private static int portOf(Matcher form) {
    return form.group("port") == null ? USUAL_PORT : Integer.parseInt(form.group("port"));
  }

  private static String authorizationOf(String login) {
    String decoded = URLDecoder.decode(login.replace("+", "%2B"), UTF_8) + (login.contains(":") ? "" : ":");
    return "Basic " + Base64.getEncoder().encodeToString(decoded.getBytes(UTF_8));
  }
}
