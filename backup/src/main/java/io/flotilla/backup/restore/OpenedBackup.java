package io.flotilla.backup.restore;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.repository.DamagedException;
import io.flotilla.backup.repository.LocalFile;
import io.flotilla.backup.repository.Manifest;
import io.flotilla.backup.repository.PackCheck;
import io.flotilla.backup.repository.Repository;
import io.flotilla.work.CommandContext;
import io.flotilla.work.CommandFailedException;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A backup that is ready to be read several times.
 *
 * @param name for messages
 * @param packs empty for a single file
 */
public record OpenedBackup(String name, LocalFile file, Optional<Packs> packs) implements Closeable {
  /** The bytes of the backup's files. */
  public record Packs(Repository repository, Manifest manifest) {}

  /** It closes the repository. */
  public static OpenedBackup of(Repository repository, Optional<String> id) throws IOException {
    try {
      return of(repository, repository.choose(id));
    } catch (IOException | RuntimeException failure) {
      repository.close();
      throw failure;
    }
  }

  private static OpenedBackup of(Repository repository, String id) throws IOException {
    try {
      Manifest manifest = repository.manifest(id);
      return new OpenedBackup("backup " + id, repository.data(manifest), Optional.of(new Packs(repository, manifest)));
    } catch (DamagedException damaged) {
      throw new CommandFailedException(damaged.getMessage() + ", so nothing was changed." + insteadOf(id, repository), damaged);
    }
  }

  private static String insteadOf(String id, Repository repository) throws IOException {
    List<String> others = repository.ids().stream().filter(other -> !other.equals(id)).toList();
    if (others.isEmpty()) {
      return " The repository has no other backup.";
    }
    String older = others.reversed().stream().filter(other -> other.compareTo(id) < 0).findFirst().orElse(others.getFirst());
    return " Choose another backup, such as with --backup %s. 'backup verify' shows which ones are intact.".formatted(older);
  }

  /**
   * Refuses damage, because a restore that has begun cannot change to another backup. It reads the packs only of an encrypted
   * repository, whose store is not trusted.
   */
  void requireFiles(boolean needsAllPacks, CommandContext context) throws IOException {
    Repository repository = packs.orElseThrow().repository;
    Manifest manifest = packs.orElseThrow().manifest;
    try {
      repository.index(manifest).close();
    } catch (DamagedException damaged) {
      throw new CommandFailedException(damaged.getMessage() + ", so nothing was changed."
          + insteadOf(manifest.id(), repository), damaged);
    }
    Optional<String> fault =
        needsAllPacks ? new PackCheck(repository, repository.storage().encryption().isOn(), context).badPacksOf(manifest).values().stream().findFirst() : Optional.empty();
    if (fault.isPresent()) {
      throw new CommandFailedException("%s, so nothing was changed.%s To restore this one without its lost objects, add --accept-loss."
          .formatted(fault.get(), insteadOf(manifest.id(), repository)));
    }
  }

  /** The id of the backup with this SHA-256, if it is in the same repository. */
  Optional<String> idOf(String sha256) throws IOException {
    for (String id : packs.isPresent() ? packs.get().repository.ids() : List.<String>of()) {
      try {
        if (packs.get().repository.manifest(id).summary().path("sha256").asText().equals(sha256)) {
          return Optional.of(id);
        }
      } catch (DamagedException _) {
        // No restore could continue with this backup.
      }
    }
    return Optional.empty();
  }

  public BackupReader read() throws IOException {
    return BackupReader.open(file.read());
  }

  public CommandFailedException refusal(BadFileException bad) {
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
