package io.flotilla.cli.local;

import io.flotilla.os.DurableFiles;
import io.flotilla.signer.ClientKey;
import io.flotilla.signer.CredentialsFile;
import io.flotilla.signer.S3Target;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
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
      throw new IOException(unreadable.getMessage() + ". The nodes are running. For a new key, move the file away and rerun 'up'", unreadable);
    }
  }

  /** A former file gets a new name, which is returned. It may have other profiles, or the key of another store. */
  Optional<Path> write(ClientKey key) throws IOException {
    Optional<Path> former = exists(path) ? Optional.of(unusedName()) : Optional.empty();
    if (former.isPresent()) {
      DurableFiles.rename(path, former.get());
    }
    DurableFiles.writeSecret(path, CredentialsFile.textOf(key).getBytes(StandardCharsets.UTF_8));
    return former;
  }

  private Path unusedName() {
    return Stream.iterate(1, number -> number + 1).map(number -> path.resolveSibling(S3Target.CREDENTIALS + "." + number))
        .filter(name -> !exists(name)).findFirst().orElseThrow();
  }

  private static boolean exists(Path file) {
    return Files.exists(file, LinkOption.NOFOLLOW_LINKS);
  }
}
