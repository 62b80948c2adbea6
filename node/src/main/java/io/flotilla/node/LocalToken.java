package io.flotilla.node;

import io.flotilla.cluster.access.Secrets;
import io.flotilla.os.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** The token in a node's data folder. Its readers can read the data anyway, so the node accepts them as administrators. It is new at each start. */
public final class LocalToken {
  public static final String FILE = "access-token";

  private LocalToken() {}

  static String write(Path folder) {
    String token = "flotilla_local_" + Secrets.create();
    Path file = folder.resolve(FILE);
    try {
      Files.deleteIfExists(file);
      DurableFiles.writeSecret(file, (token + "\n").getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      LoggerFactory.getLogger(LocalToken.class).warn("Cannot write {}, so only other tokens work: {}", file, e.toString()); // A full disk must not stop the node.
    }
    return token;
  }
}
