package io.flotilla.os;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** Where commands keep files for the time of their work. */
public final class TemporaryFolder {
  private TemporaryFolder() {}

  /** {@code $TMPDIR}, which the JVM itself ignores, or else the usual folder. */
  public static Path usual() {
    String chosen = System.getenv().getOrDefault("TMPDIR", "");
    return Path.of(chosen.isEmpty() ? System.getProperty("java.io.tmpdir") : chosen);
  }

  /** Only its owner may read the file. On Unix it loses its name at once, so not even {@code kill -9} leaves it behind. */
  public static FileChannel openNameless(Path folder) throws IOException {
    return FileChannel.open(Files.createTempFile(folder, "flotilla-", ".partial"), READ, WRITE, DELETE_ON_CLOSE);
  }
}
