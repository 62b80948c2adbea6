package io.flotilla.client;

import io.flotilla.client.internal.Message;
import io.flotilla.client.internal.Reporter;
import io.flotilla.client.internal.Request;
import io.flotilla.client.internal.Text;
import io.flotilla.client.internal.Transport;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/** The settings of a client. A wrong one throws an {@link IllegalArgumentException} at once. Not thread-safe. */
public final class FlotillaBuilder {
  /** The store remembers a session for at least a minute. A write that is repeated later could be applied twice. */
  private static final Duration MAX_TIMEOUT = Duration.ofSeconds(30);
  private static final Pattern URL = Pattern.compile("(?i)https?://[^/?#@]+/?");
  private static final Pattern TOKEN = Pattern.compile("\\p{Graph}+");
  private static final int MAX_PORT = 65_535;

  private final List<URI> urls;
  private Supplier<Optional<String>> token = Optional::empty;
  private Optional<SSLContext> tls = Optional.empty();
  private Duration timeout = MAX_TIMEOUT;
  private Reporter reporter = Reporter.NONE;

  FlotillaBuilder(List<String> urls) {
    if (urls.isEmpty()) {
      throw new IllegalArgumentException("the client needs the URL of at least one node");
    }
    this.urls = urls.stream().map(String::strip).map(FlotillaBuilder::parse).distinct().toList();
  }

  private static URI parse(String text) {
    try {
      URI url = new URI(text);
      if (URL.matcher(text).matches() && url.getHost() != null && url.getPort() != 0 && url.getPort() <= MAX_PORT) {
        return new URI(url.getScheme().toLowerCase(Locale.ROOT) + "://" + url.getRawAuthority());
      }
    } catch (URISyntaxException e) {
      // The message below says more.
    }
    String shown = text.replaceFirst("(\\w+://)?.*@", "$1…@").replaceFirst("\\?.*", "?…"); // These parts may be secret.
    throw new IllegalArgumentException("URL '" + Text.printable(shown)
        + "': must be like https://host:8080, without a user or a path, and without an underscore in the host");
  }

  /** The access token, as {@code flotilla access token} prints it. Blanks and line breaks around it are ignored. */
  public FlotillaBuilder token(String text) {
    String checked = checkedToken(text);
    return tokenSupplier(() -> checked);
  }

  /**
   * Instead of {@link #token}, for a token that is rotated. {@link #connect} and {@link #build} call the supplier, and pass
   * its exception on. Whenever a node refuses the token, one of the client's threads calls the supplier again, and the
   * refused requests are repeated with the new token. So locks and watches survive if the supplier has the new token before
   * the old one ends. The supplier may block, and a client never calls it concurrently.
   *
   * <p>All tokens must belong to the same user, because the store recognises a repeated write only from the same user.
   */
  public FlotillaBuilder tokenSupplier(Supplier<String> supplier) {
    Objects.requireNonNull(supplier);
    token = () -> Optional.of(checkedToken(Objects.requireNonNull(supplier.get(), "the supplier has returned no token")));
    return this;
  }

  private static String checkedToken(String text) {
    String stripped = text.replace("\uFEFF", "").strip();
    if (!TOKEN.matcher(stripped).matches()) {
      throw new IllegalArgumentException("the token must be one word of ASCII characters");
    }
    return stripped;
  }

  /** Trusts only the authorities in this file, in the format PEM or DER. The default is the JVM's trust store. */
  public FlotillaBuilder trust(Path certificates) {
    return sslContext(Trust.of(certificates));
  }

  /** Like {@link #trust}, for a file of {@link Class#getResource}, which may be in a jar. */
  public FlotillaBuilder trustResource(URL certificates) {
    return sslContext(Trust.of(certificates));
  }

  /** Uses this context for TLS instead of {@link #trust}, for example with a client certificate. */
  public FlotillaBuilder sslContext(SSLContext context) {
    tls = Optional.of(context);
    return this;
  }

  /** The time limit of each request with all its repetitions. The default, 30 s, is also the maximum. */
  public FlotillaBuilder timeout(Duration limit) {
    if (limit.compareTo(Duration.ofMillis(1)) < 0 || limit.compareTo(MAX_TIMEOUT) > 0) {
      throw new IllegalArgumentException("timeout " + limit + ": must be from 1 ms to 30 s");
    }
    timeout = limit;
    return this;
  }

  /** Reports calls, retries and lost leases to this listener. It replaces an earlier one. */
  public FlotillaBuilder listener(FlotillaListener listener) {
    reporter = new ListenerReporter(Objects.requireNonNull(listener));
    return this;
  }

  /**
   * Makes a client, and checks that one of the nodes answers and accepts the token.
   *
   * @throws NotAppliedException if the token is refused, or as soon as each URL has failed once
   */
  public Flotilla connect() {
    Transport transport = newTransport();
    try {
      Futures.await(transport.send(Request.read("connect", "connect", Message.of("GET", "/v1/session"),
          answer -> answer.body().string("name")).tryingEachUrlOnce()));
    } catch (RuntimeException e) {
      transport.close();
      throw e;
    }
    return new Flotilla(transport);
  }

  /** Makes a client without contacting a node, for a program that may start before the cluster. */
  public Flotilla build() {
    return new Flotilla(newTransport());
  }

  private Transport newTransport() {
    // Otherwise one mistyped URL would send the token in the clear.
    if (urls.stream().anyMatch(url -> url.getScheme().equals("http"))
        && (tls.isPresent() || urls.stream().anyMatch(url -> url.getScheme().equals("https")))) {
      throw new IllegalArgumentException("URLs " + urls + ": with TLS, all must begin with https://");
    }
    return new Transport(urls, token, tls, timeout, Failures::exceptionFor, reporter);
  }
}
