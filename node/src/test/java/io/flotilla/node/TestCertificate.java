package io.flotilla.node;

import io.flotilla.tls.LocalCertificate;
import java.io.IOException;
import java.nio.file.Path;

/** A node with access control needs a certificate for the other nodes. */
final class TestCertificate {
  private TestCertificate() {}

  /** Creates it, and returns its settings for the block {@code flotilla}. */
  static String keysIn(Path folder) throws IOException {
    Path file = folder.resolve(LocalCertificate.FILE);
    LocalCertificate.create(file);
    return "remoting.tls { certificate = \"%1$s\", key = \"%1$s\", ca = \"%1$s\" }".formatted(file);
  }
}
