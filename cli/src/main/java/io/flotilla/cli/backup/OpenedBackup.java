package io.flotilla.cli.backup;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BadFileException;
import io.flotilla.cli.common.CommandFailedException;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.repository.LocalFile;
import io.flotilla.cli.repository.Manifest;
import io.flotilla.cli.repository.Repository;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A backup that is ready to be read several times.
 *
 * @param name for messages
 * @param packs empty for a single file
 */
record OpenedBackup(String name, LocalFile file, Optional<Packs> packs) implements Closeable {
  /** The bytes of the backup's files. */
  record Packs(Repository repository, Manifest manifest) {}

  static OpenedBackup ofFile(Path file) {
    if (InputFile.isStandardInput(file) || (Files.exists(file) && !Files.isRegularFile(file))) {
      throw new CommandFailedException(InputFile.nameOf(file) + " must be a regular file, because it is read twice");
    }
    return new OpenedBackup(InputFile.nameOf(file), new LocalFile(file, false), Optional.empty());
  }

  /** It closes the repository. */
  static OpenedBackup of(Repository repository, Optional<String> id) throws IOException {
    try {
      Manifest manifest = repository.manifest(repository.choose(id));
      return new OpenedBackup("backup " + manifest.id(), repository.data(manifest),
          Optional.of(new Packs(repository, manifest)));
    } catch (IOException | RuntimeException failure) {
      repository.close();
      throw failure;
    }
  }

  Path path() {
    return file.path();
  }

  BackupReader read() throws IOException {
    return BackupReader.open(InputFile.open(path()));
  }

  CommandFailedException refusal(BadFileException bad) {
    return new CommandFailedException(name + ": " + bad.getMessage(), bad);
  }

  @Override
  public void close() throws IOException {
    try (file) {
      if (packs.isPresent()) {
        packs.get().repository.close();
      }
    }
  }
}
