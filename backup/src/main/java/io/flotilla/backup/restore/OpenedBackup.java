package io.flotilla.backup.restore;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.repository.DamagedException;
import io.flotilla.backup.repository.LocalFile;
import io.flotilla.backup.repository.Manifest;
import io.flotilla.backup.repository.PackCheck;
import io.flotilla.backup.repository.Repository;
import io.flotilla.cluster.backup.PartialBackup;
import io.flotilla.work.CommandContext;
import io.flotilla.work.CommandFailedException;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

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

  /** For a backup that the user has not named. {@code without} has the parts that the restore excludes anyway. */
  public void throwIfPartial(Set<String> without) throws IOException {
    if (packs.isEmpty()) {
      return;
    }
    Manifest newest = packs.get().manifest;
    List<String> lacks = newest.lacks().stream().filter(part -> !without.contains(part)).toList();
    if (!PartialBackup.savesAllData(lacks)) {
      String instead = newestWhere(Manifest::hasAllData).map("The newest complete one needs --backup %s."::formatted)
          .orElse("No backup is complete.");
      throw new CommandFailedException("the newest backup, %s, lacks %s, so nothing was changed. %s To restore the partial one, add --backup %s"
          .formatted(newest.id(), Parts.describe(lacks), instead, newest.id()));
    }
  }

  /** See {@link BackupReader#isProtected}. */
  public boolean isProtected() throws IOException {
    try (BackupReader reader = read()) {
      return reader.isProtected();
    }
  }

  /** The id of the backup with this SHA-256, if it is in the same repository. */
  Optional<String> idOf(String sha256) throws IOException {
    return newestWhere(manifest -> manifest.summary().path("sha256").asString().equals(sha256));
  }

  private Optional<String> newestWhere(Predicate<Manifest> fits) throws IOException {
    for (String id : packs.isPresent() ? packs.get().repository.ids().reversed() : List.<String>of()) {
      try {
        if (fits.test(packs.get().repository.manifest(id))) {
          return Optional.of(id);
        }
      } catch (DamagedException _) {
        // No restore could use this backup.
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
