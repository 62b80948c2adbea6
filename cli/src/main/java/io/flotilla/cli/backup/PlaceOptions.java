package io.flotilla.cli.backup;

import io.flotilla.backup.age.AgeKey;
import io.flotilla.backup.age.Encryption;
import io.flotilla.backup.repository.EncryptedStorage;
import io.flotilla.backup.repository.FolderStorage;
import io.flotilla.backup.repository.LocalFile;
import io.flotilla.backup.repository.Repository;
import io.flotilla.backup.repository.Storage;
import io.flotilla.backup.restore.OpenedBackup;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.files.CaOption;
import io.flotilla.cli.files.S3Storage;
import io.flotilla.os.UserPaths;
import io.flotilla.signer.S3Endpoint;
import io.flotilla.text.Printable;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Turns the argument that names a backup into a file or a repository. */
public final class PlaceOptions {
  @Option(names = "--s3-endpoint", converter = S3Endpoint.class, split = ",", paramLabel = "URL",
      description = "the S3 endpoint of a repository at s3:// (default: $AWS_ENDPOINT_URL). Its credentials come from $AWS_ACCESS_KEY_ID and "
          + "$AWS_SECRET_ACCESS_KEY, $AWS_SHARED_CREDENTIALS_FILE or $AWS_PROFILE, and its region from $AWS_REGION")
  private List<URI> endpoints = List.of();

  @Option(names = "--s3-cacert", paramLabel = "FILE",
      description = "PEM file of the CA certificates to trust for that store (default: $" + CaOption.VARIABLE + ")")
  private Path authorities;

  @Mixin
  private KeyOption key;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  /** A folder counts if it exists, or is written with a final slash. */
  boolean isRepository(String place) {
    return S3Storage.isMeant(place) || place.endsWith("/") || Files.isDirectory(UserPaths.of(place));
  }

  Repository repositoryAt(String place) throws IOException {
    Optional<AgeKey> given = key.key();
    Storage storage = S3Storage.isMeant(place)
        ? S3Storage.open(place, endpoints, trusted(), System.getenv(), spec.commandLine().getErr())
        : new FolderStorage(fileAt(place));
    return new Repository(given.isPresent() ? new EncryptedStorage(storage, given.get()) : storage);
  }

  Encryption encryption() throws IOException {
    return key.encryption();
  }

  Path fileAt(String place) {
    if (!endpoints.isEmpty() || authorities != null) {
      throw new ParameterException(spec.commandLine(), "--s3-endpoint and --s3-cacert need a repository at s3://.");
    }
    if (place.isEmpty() || place.matches("[a-zA-Z][a-zA-Z0-9+]+://.*")) {
      throw new ParameterException(spec.commandLine(),
          "'%s': must be a file, a folder or s3://BUCKET/FOLDER".formatted(Printable.line(place)));
    }
    return UserPaths.of(place);
  }

  /** For a command that needs a repository. */
  Repository existingAt(String place) throws IOException {
    if (!isRepository(place)) {
      throw new CommandFailedException(Printable.line(place) + " is not a folder, so it is not a repository of backups");
    }
    Repository repository = repositoryAt(place);
    repository.requireExisting();
    return repository;
  }

  /** A file, or the backup of a repository that has this id, or else its newest. */
  OpenedBackup backupAt(String place, Optional<String> id) throws IOException {
    if (id.isPresent() || isRepository(place)) {
      return OpenedBackup.of(existingAt(place), id);
    }
    Path file = fileAt(place);
    if (InputFile.isStandardInput(file) || (Files.exists(file) && !Files.isRegularFile(file))) {
      throw new CommandFailedException(InputFile.nameOf(file) + " must be a regular file, because it is read twice");
    }
    InputFile.open(file).close();
    return new OpenedBackup(InputFile.nameOf(file), new LocalFile(file, false, encryption()), Optional.empty());
  }

  private CaOption trusted() {
    return CaOption.read("--s3-cacert", Optional.ofNullable(authorities), spec.commandLine());
  }
}
