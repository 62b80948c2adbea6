package io.flotilla.cli.backup;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Fields;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.files.namespace.SavedRecord;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Restores one bucket into a cluster that may be in use. */
final class SingleBucket {
  record Restored(FileTally tally, long lostVersions) {}

  private final PartsApi cluster;
  private final OpenedBackup backup;
  private final boolean acceptsLoss;
  private final PrintWriter err;
  private final FileTally tally = new FileTally();
  private final List<String> buckets = new ArrayList<>();

  SingleBucket(PartsApi cluster, OpenedBackup backup, boolean acceptsLoss, PrintWriter err) {
    this.cluster = cluster;
    this.backup = backup;
    this.acceptsLoss = acceptsLoss;
    this.err = err;
  }

  Restored restore(String bucket, String target) throws IOException, InterruptedException {
    OpenedBackup.Packs packs =
        backup.packs().orElseThrow(() -> new CommandFailedException("--bucket needs a repository, not a file"));
    count(bucket);
    backup.requireFiles(false, err);
    if (!cluster.cluster().orElseThrow(() -> PartsApi.needsLevel("--bucket")).hasData().containsKey(Parts.FILES)) {
      throw new CommandFailedException("the cluster has no file store; start it with --files");
    }
    try (BucketRestore restore =
        new BucketRestore(cluster, packs, name -> Optional.of(target).filter(_ -> name.equals(bucket)),
        tally, acceptsLoss, err)) {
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
      throw new CommandFailedException(("%s\nThe restore of s3://%s is unfinished. The same command continues it. Otherwise "
          + "the bucket can be removed after a day. Until then, --backup and --as restore another backup under another name.")
          .formatted(failure.getMessage(), target), failure);
    }
  }

  private void count(String bucket) throws IOException {
    try (ProgressDisplay progress = ProgressDisplay.ofFile(err, "reading", backup.path());
        BackupReader reader = BackupReader.open(progress.counting(InputFile.open(backup.path())))) {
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
