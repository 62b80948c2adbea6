package io.flotilla.os;

import java.nio.file.Path;

/** Where commands keep files for the time of their work. */
public final class TemporaryFolder {
  private TemporaryFolder() {}

  /** {@code $TMPDIR}, which the JVM itself ignores, or else the usual folder. */
  public static Path usual() {
    String chosen = System.getenv().getOrDefault("TMPDIR", "");
    return Path.of(chosen.isEmpty() ? System.getProperty("java.io.tmpdir") : chosen);
  }
}
