package io.flotilla.cli.files;

import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.ParallelTasks;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla files rb}. */
@Command(name = "rb", description = "Deletes a bucket. It must be empty, unless --force is given.")
final class RbCommand implements Callable<Integer> {
  @Parameters(paramLabel = "s3://BUCKET", converter = S3Url.BucketConverter.class, description = "the bucket")
  private S3Url bucket;

  @Option(names = "--force", description = "first delete all its objects and old versions, except locked ones")
  private boolean isForced;

  @Mixin
  private S3Options options;

  @Spec
  private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    return options.run(this::delete);
  }

  private void delete(StoreCalls store) throws IOException, InterruptedException {
    PrintWriter err = spec.commandLine().getErr();
    if (isForced) {
      empty(store, err);
    } else if (store.isBeingRestored(bucket)) {
      throw new CommandFailedException(bucket + " has an unfinished restore: --force gives it up, and deletes the restored objects");
    }
    try {
      store.deleteBucket(bucket);
    } catch (StoreRefusal refusal) {
      if (!isForced && refusal.hasCode("BucketNotEmpty")) {
        throw new CommandFailedException(bucket + " is not empty: --force also deletes its objects", refusal);
      }
      if (refusal.hasCode("InvalidBucketState")) {
        throw new CommandFailedException(bucket + " has an unfinished restore, which can be given up from level 8; run: flotilla upgrade finish", refusal);
      }
      throw refusal;
    }
    err.println("deleted " + bucket);
  }

  private void empty(StoreCalls store, PrintWriter err) throws IOException, InterruptedException {
    try {
      if (store.versions().status(bucket).isEmpty()) {
        RmCommand.deleteAll(store, store.objectsIn(bucket, err), err);
      } else {
        destroyVersions(store.versions(), err);
      }
    } catch (StoreRefusal refusal) {
      // A bucket whose restore is unfinished cannot be listed, and need not be empty.
      if (!refusal.hasCode("InvalidBucketState")) {
        throw refusal;
      }
    }
  }

  private void destroyVersions(VersionCalls versions, PrintWriter err) throws IOException, InterruptedException {
    AtomicLong staying = new AtomicLong();
    List<VersionCalls.ListedVersion> ofKey = new ArrayList<>();
    long count;
    try (ProgressDisplay progress =
        new ProgressDisplay(err, "deleting", Progress.Unit.KEYS, Progress.UNKNOWN);
        ParallelTasks tasks = new ParallelTasks(RmCommand.AT_ONCE)) {
      count = versions.list(bucket, true, row -> {
        if (!ofKey.isEmpty() && !ofKey.getFirst().url().equals(row.url())) {
          List<VersionCalls.ListedVersion> whole = List.copyOf(ofKey);
          tasks.start(() -> staying.addAndGet(versions.destroyAll(whole)));
          ofKey.clear();
          progress.advance(1);
        }
        ofKey.add((VersionCalls.ListedVersion) row); // A recursive listing has no folders.
      });
      staying.addAndGet(versions.destroyAll(ofKey));
      tasks.awaitAll();
    }
    err.println("deleted " + Quantities.count(count - staying.get(), "version"));
    if (staying.get() > 0) {
      throw new CommandFailedException("%s stays with %s, because of object lock"
          .formatted(bucket, Quantities.count(staying.get(), "version")));
    }
  }
}
