package io.flotilla.cli.local;

import io.flotilla.signer.ClientKey;
import io.flotilla.signer.CredentialsFile;
import io.flotilla.signer.S3Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code s3-credentials}: the key of a local cluster for all buckets. */
record KeyFile(Path path) {
  static KeyFile in(Path folder) {
    return new KeyFile(folder.resolve(S3Target.CREDENTIALS));
  }

  /** Empty if there is no file. */
  Optional<ClientKey> read() throws IOException {
    try {
      return Files.exists(path) ? Optional.of(CredentialsFile.read(path, "default")) : Optional.empty();
    } catch (IOException unreadable) {
      throw new IOException(unreadable.getMessage() + ". The nodes are running. For a new key, move the file away and repeat 'up'", unreadable);
    }
  }

  /** A former file gets a new name, which is returned. It may have other profiles, or the key of another store. */
  Optional<Path> write(ClientKey key) throws IOException {
    Path next = Files.createTempFile(path.getParent(), S3Target.CREDENTIALS, ".next"); // Only its owner can read it.
    try {
      Files.writeString(next, CredentialsFile.textOf(key), StandardOpenOption.SYNC);
      Optional<Path> former = exists(path) ? Optional.of(Files.move(path, unusedName())) : Optional.empty();
      Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
      return former;
    } finally {
      Files.deleteIfExists(next);
    }
  }

  private Path unusedName() {
    return Stream.iterate(1, number -> number + 1).map(number -> path.resolveSibling(S3Target.CREDENTIALS + "." + number))
        .filter(name -> !exists(name)).findFirst().orElseThrow();
  }

  private static boolean exists(Path file) {
    return Files.exists(file, LinkOption.NOFOLLOW_LINKS);
  }
}
