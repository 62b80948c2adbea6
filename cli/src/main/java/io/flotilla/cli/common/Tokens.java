package io.flotilla.cli.common;

import io.flotilla.node.LocalToken;
import io.flotilla.text.TextFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the token for a node. A token is never an argument, because {@code ps} shows arguments. */
record Tokens(Optional<Path> file, boolean usesVariable, Optional<Path> data) {
  static final String VARIABLE = "FLOTILLA_ACCESS_TOKEN";
  /** White space and invisible characters, as copying from a page or a message adds them. */
  private static final Pattern AROUND = Pattern.compile("^[\\p{Z}\\p{C}]+|[\\p{Z}\\p{C}]+$");

  /** Reads the file each time, because a node writes a new one when it starts. */
  Optional<String> tokenFor(URI node) throws IOException {
    Optional<String> token = file.isPresent() ? Optional.of(TextFile.read(file.get()))
        : Optional.ofNullable(System.getenv(VARIABLE)).filter(text -> usesVariable && !text.isBlank());
    if (token.isEmpty() && data.isPresent()) {
      Path local = folderOf(node, data.get()).resolve(LocalToken.FILE);
      token = Files.isReadable(local) ? Optional.of(TextFile.read(local)) : Optional.empty();
    }
    token = token.map(text -> AROUND.matcher(text).replaceAll(""));
    if (token.isPresent() && !token.get().matches("\\w*")) {
      throw new IOException("%s: must contain one token and nothing else".formatted(file.map(Path::toString).orElse(VARIABLE)));
    }
    return token.filter(text -> !text.isEmpty());
  }

  /** {@code data} is the folder of a local cluster, or of one node. */
  private static Path folderOf(URI node, Path data) throws IOException {
    boolean isLocal = List.of(NodeConfig.HOST, "localhost").contains(node.getHost());
    return ClusterPlan.read(data).stream().flatMap(plan -> plan.nodes().stream()).filter(planned -> isLocal && planned.httpPort() == node.getPort())
        .findFirst().map(planned -> data.resolve(planned.id())).orElse(data);
  }
}
