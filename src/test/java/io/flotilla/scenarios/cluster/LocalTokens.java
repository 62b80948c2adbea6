package io.flotilla.scenarios.cluster;

import io.flotilla.node.LocalToken;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Lets a test act as a node's administrator, as the command line does. */
public final class LocalTokens {
  private LocalTokens() {}

  /** The token in this data folder. Empty while the node starts. */
  public static Optional<String> in(Path data) {
    try {
      return Optional.of(Files.readString(data.resolve(LocalToken.FILE)).strip());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** A request with that token. */
  public static HttpRequest.Builder request(URI url, Path data) {
    HttpRequest.Builder request = HttpRequest.newBuilder(url);
    in(data).ifPresent(token -> request.header("Authorization", "Bearer " + token));
    return request;
  }
}
