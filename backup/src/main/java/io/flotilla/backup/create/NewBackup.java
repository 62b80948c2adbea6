package io.flotilla.backup.create;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.age.Encryption;
import io.flotilla.backup.calls.BackupChoice;
import io.flotilla.backup.calls.PartCalls;
import io.flotilla.backup.contents.Contents;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.repository.Manifest;
import io.flotilla.backup.repository.Repository;
import io.flotilla.work.CommandContext;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** One backup of a running cluster. Call one of the methods that write it, and then {@link #announce}. */
public final class NewBackup {
  /**
   * What the user has asked for.
   *
   * @param without the names of parts
   * @param keysOnly leaves out all parts of the application
   */
  public record Options(Set<String> without, boolean keysOnly, boolean withSecrets) {}

  public record Created(Manifest manifest, Contents contents) {}

  /** May refuse a repository, once that has a file with this name. */
  public interface PlaceCheck {
    void run(String name) throws IOException;
  }

  private final PartCalls calls;
  private final Options options;
  private final CommandContext context;
  private final PartCalls.Cluster cluster;
  private final String id;

  /** Asks the cluster for its parts. */
  public NewBackup(PartCalls calls, Options options, CommandContext context) throws IOException {
    this.calls = calls;
    this.options = options;
    this.context = context;
    cluster = calls.cluster();
    id = new UUID(context.randomLong(), context.randomLong()).toString();
    Parts.requireKnown(options.without, cluster.hasData().keySet());
  }

  public boolean hasFileStore() {
    return cluster.hasData().containsKey(Parts.FILES);
  }

  public Contents intoFile(Path file, Encryption encryption) throws IOException {
    Download download = downloadFor(false);
    return download.repeating(() -> {
      try (NewBackupFile target = NewBackupFile.create(file, encryption)) {
        Contents verified = download.into(target.out(), _ -> { });
        target.commitVerified();
        return verified;
      }
    });
  }

  /** What was written cannot be taken back, so there is only one attempt. Only a whole backup gets the end of an age file. */
  public Contents intoStream(OutputStream target, Encryption encryption) throws IOException {
    try {
      OutputStream out = encryption.writing(target);
      Contents contents = downloadFor(false).into(out, _ -> { });
      out.close();
      return contents;
    } catch (Download.BrokenException broken) {
      throw new CommandFailedException("the backup broke off (%s), so the output is incomplete"
          .formatted(broken.getMessage()), broken);
    }
  }

  /** With {@code copiesAll}, it uses no pack that is already there. */
  public Created intoRepository(Repository repository, boolean copiesAll, int packBytes, PlaceCheck check)
      throws IOException, InterruptedException {
    try (PartCalls.Pin _ = hasFileStore() && saves(Parts.FILES, true) ? calls.keepPin(id) : () -> { }) {
      return new RepositoryCreate(repository, downloadFor(true), copiesAll, packBytes, context).run(cluster.id(), check);
    }
  }

  private Download downloadFor(boolean hasRepository) {
    boolean keysOnly = options.keysOnly || options.without.stream().anyMatch(Parts::isOfApplication);
    Map<String, Boolean> hasData = cluster.hasData();
    List<String> parts = hasData.keySet().stream().filter(part -> hasData.get(part) && saves(part, hasRepository)).toList();
    if (hasFileStore() && !hasRepository && !options.without.contains(Parts.FILES)) {
      throw new CommandFailedException("a single file cannot hold the objects of the file store, so no backup was made. "
          + "Name a repository: a folder, with a final slash, or s3://BUCKET/FOLDER. To save only the rest, add --without files");
    }
    return new Download(calls, id, new BackupChoice(keysOnly, options.without, Optional.of(parts)), context);
  }

  private boolean saves(String part, boolean hasRepository) {
    return !options.without.contains(part) && switch (part) {
      case Parts.FILES   -> hasRepository;
      case Parts.S3_KEYS -> options.withSecrets;
      default            -> !options.keysOnly || !Parts.isOfApplication(part);
    };
  }

  /** Tells the user what the stored backup lacks, and the cluster that it exists. */
  public void announce(Contents contents) throws IOException {
    BackupHeader header = contents.summary().header();
    Parts.sayWhatIsLacking(header, context);
    if (!header.isComplete()) {
      context.say("It does not count as a complete backup, so it does not silence the alert.");
    }
    try {
      calls.noteBackup(header);
    } catch (CommandFailedException failure) {
      context.say("The backup is stored, but the cluster does not know that: " + failure.getMessage());
    }
  }
}
