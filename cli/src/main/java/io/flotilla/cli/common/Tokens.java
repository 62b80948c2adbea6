package io.flotilla.cli.common;

import io.flotilla.node.LocalToken;
import io.flotilla.text.TextFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the token for a node. A token is never an argument, because {@code ps} shows arguments. */
record Tokens(Optional<Path> file, boolean usesVariable, Optional<Path> data) {
  static final String VARIABLE = "FLOTILLA_ACCESS_TOKEN";
  /** White space and invisible characters, as copying from a page or a message adds them. */
  private static final Pattern AROUND = Pattern.compile("^[\\p{Z}\\p{C}]+|[\\p{Z}\\p{C}]+$");

  /**
   * Reads the file each time, because a node writes a new one when it starts.
   *
   * @param server where the request goes; empty if only a proxy knows that
   */
  Optional<String> tokenFor(Optional<InetSocketAddress> server) throws IOException {
    Optional<String> token = file.isPresent() ? Optional.of(TextFile.read(file.get()))
        : Optional.ofNullable(System.getenv(VARIABLE)).filter(text -> usesVariable && !text.isBlank());
    if (token.isEmpty() && data.isPresent() && server.isPresent()) {
      token = localTokenOf(server.get(), data.get());
    }
    token = token.map(text -> AROUND.matcher(text).replaceAll(""));
    if (token.isPresent() && !token.get().matches("\\w*")) {
      throw new IOException("%s: must contain one token and nothing else".formatted(file.map(Path::toString).orElse(VARIABLE)));
    }
    return token.filter(text -> !text.isEmpty());
  }

  /** {@code data} is the folder of a local cluster, or of one node. Empty unless the server is one of its nodes. */
  private static Optional<String> localTokenOf(InetSocketAddress server, Path data) throws IOException {
    Path folder = ClusterPlan.read(data).stream().flatMap(plan -> plan.nodes().stream())
        .filter(planned -> planned.httpPort() == server.getPort())
        .findFirst().map(planned -> data.resolve(planned.id())).orElse(data);
    Path file = folder.resolve(LocalToken.FILE);
    return Files.isReadable(file) && LocalToken.belongsTo(folder, server) ? Optional.of(TextFile.read(file)) : Optional.empty();
  }
}
