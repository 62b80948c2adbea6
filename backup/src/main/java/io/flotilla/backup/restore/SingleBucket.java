package io.flotilla.backup.restore;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Fields;
import io.flotilla.backup.calls.PartCalls;
import io.flotilla.backup.contents.Contents;
import io.flotilla.backup.contents.FileTally;
import io.flotilla.backup.contents.Parts;
import io.flotilla.files.namespace.SavedRecord;
import io.flotilla.work.CommandContext;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Restores one bucket into a cluster that may be in use. */
public final class SingleBucket {
  public record Restored(FileTally tally, long lostVersions) {}

  private final PartCalls cluster;
  private final OpenedBackup backup;
  private final boolean acceptsLoss;
  private final CommandContext context;
  private final FileTally tally = new FileTally();
  private final List<String> buckets = new ArrayList<>();

  public SingleBucket(PartCalls cluster, OpenedBackup backup, boolean acceptsLoss, CommandContext context) {
    this.cluster = cluster;
    this.backup = backup;
    this.acceptsLoss = acceptsLoss;
    this.context = context;
  }

  public Restored restore(String bucket, String target) throws IOException, InterruptedException {
    OpenedBackup.Packs packs =
        backup.packs().orElseThrow(() -> new CommandFailedException("--bucket needs a repository, not a file"));
    count(bucket);
    backup.requireFiles(false, context);
    if (!cluster.cluster().hasData().containsKey(Parts.FILES)) {
      throw new CommandFailedException("the cluster has no file store; start it with --files");
    }
    try (BucketRestore restore =
        new BucketRestore(cluster, packs, name -> Optional.of(target).filter(_ -> name.equals(bucket)),
        tally, acceptsLoss, context)) {
      run(restore, target);
      if (!restore.hasLoaded()) {
        throw new CommandFailedException(("s3://%s has already been restored from this backup, and stays as it is. "
            + "To restore it again, remove it or use --as").formatted(target));
      }
      return new Restored(tally, restore.lostVersions());
    }
  }

  private void run(BucketRestore restore, String target) throws IOException, InterruptedException {
    try {
      restore.run(backup);
    } catch (CommandFailedException failure) {
      if (!restore.hasLoaded()) {
        throw failure;
      }
      throw new CommandFailedException(("%1$s\nThe restore of s3://%2$s is unfinished, so the bucket is closed. The same command "
          + "continues it. To give it up, run: flotilla files rb --force s3://%2$s")
          .formatted(failure.getMessage(), target), failure);
    }
  }

  private void count(String bucket) throws IOException {
    try (BackupReader reader = BackupReader.open(backup.file().read("reading", context))) {
      Contents.readParts(reader, record -> {
        if (record instanceof SavedRecord.SavedBucket saved) {
          buckets.add(saved.name());
        }
        if (!buckets.isEmpty() && buckets.getLast().equals(bucket)) {
          tally.add(record);
        }
      });
    }
    if (!buckets.contains(bucket)) {
      throw new BadFileException("it has no bucket %s, but %s".formatted(Fields.quoted(bucket),
          buckets.isEmpty() ? "none at all" : Fields.quoted(String.join(", ", buckets))));
    }
  }
}
