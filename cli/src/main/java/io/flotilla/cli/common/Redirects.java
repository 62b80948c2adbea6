package io.flotilla.cli.common;

import io.flotilla.cli.common.Endpoints.Answer;
import io.flotilla.text.Printable;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Which redirects a read follows. Only the host and port may change. Otherwise a login page could pass for a value. */
final class Redirects {
  static final int MAX_HOPS = 20;

  private static final Set<Integer> STATUSES = Set.of(300, 301, 302, 303, 307, 308);
  private static final int MAX_PORT = 65_535;

  private Redirects() {}

  /** Empty unless the answer to a read of this URL is a redirect that may be followed. */
  static Optional<URI> target(URI from, Answer answer) {
    return location(answer).flatMap(Redirects::parse).map(from::resolve)
        .filter(to -> to.getHost() != null && to.getPort() <= MAX_PORT).filter(to -> differOnlyInServer(from, to));
  }

  /** For two URLs with the same scheme. */
  static boolean isSameServer(URI from, URI to) {
    return to.getHost().equalsIgnoreCase(from.getHost()) && portOf(from) == portOf(to);
  }

  /** The status for an error message, with the location of a redirect. */
  static String describe(Answer answer) {
    return "status " + answer.status() + location(answer).map(to -> ", a redirect to " + Printable.line(to)).orElse("");
  }

  private static Optional<String> location(Answer answer) {
    return STATUSES.contains(answer.status()) ? Optional.ofNullable(answer.headers().get("location")) : Optional.empty();
  }

  private static Optional<URI> parse(String location) {
    try {
      return Optional.of(new URI(location));
    } catch (URISyntaxException _) {
      return Optional.empty();
    }
  }

  private static boolean differOnlyInServer(URI from, URI to) {
    return from.getScheme().equalsIgnoreCase(to.getScheme()) && from.getPath().equals(to.getPath())
        && Objects.equals(from.getRawQuery(), to.getRawQuery());
  }

  static int portOf(URI url) {
    int standard = url.getScheme().equalsIgnoreCase("https") ? 443 : 80;
    return url.getPort() < 0 ? standard : url.getPort();
  }
}
