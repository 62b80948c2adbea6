package io.flotilla.http.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.flotilla.http.Problem;
import io.flotilla.http.Request;
import io.flotilla.http.Target;
import java.net.URLDecoder;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * Notices a proxy that has turned the key {@code a//b} into {@code a/b}. The client sends a checksum, because a header has
 * no room for the longest paths. It covers the decoded path, so a proxy may still encode the same key differently.
 */
final class PathChecksum {
  private static final String HEADER = "Flotilla-Path-Checksum";

  private PathChecksum() {}

  /** Empty if the request has no checksum, or the right one. */
  static Optional<Problem> mismatchOf(Request request, Target target) {
    Optional<String> expected = request.header(HEADER);
    if (expected.isEmpty()) {
      return Optional.empty();
    }
    String path = "/" + String.join("/", target.segments());
    CRC32 actual = new CRC32();
    actual.update(URLDecoder.decode(path.replace("+", "%2B"), ISO_8859_1).getBytes(ISO_8859_1)); // Keeps every byte as it is.
    if (expected.get().equals(Long.toString(actual.getValue()))) {
      return Optional.empty();
    }
    return Optional.of(Problem.badRequest("header " + HEADER + ": does not match, so a proxy has changed the path. "
        + "In nginx, proxy_pass must have no path, not even a slash. The node has received " + path));
  }
}
