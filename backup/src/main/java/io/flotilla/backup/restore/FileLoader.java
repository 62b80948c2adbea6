package io.flotilla.backup.restore;

import io.flotilla.backup.calls.PartCalls;
import io.flotilla.backup.contents.Parts;
import io.flotilla.work.CommandContext;
import java.io.IOException;
import java.util.Optional;

/** Loads all buckets, and takes their bytes from the repository. */
final class FileLoader extends RecordLoader {
  private long lostVersions;

  FileLoader(PartCalls calls, PartCalls.Cluster cluster, VerifiedBackup backup, CommandContext context) {
    super(Parts.FILES, calls, cluster, backup, context);
  }

  @Override
  void requireRoom(boolean isInCluster) {
    if (backup.source().packs().isEmpty()) {
      throw refusal("whose data is in a repository: specify that instead of this file");
    }
    if (!isInCluster) {
      throw refusal("but the cluster has no file store: start it with --files");
    }
  }

  @Override
  void loadRecords() throws IOException, InterruptedException {
    try (BucketRestore buckets = new BucketRestore(calls, backup.source().packs().orElseThrow(), Optional::of,
        backup.contents().files(), backup.options().acceptsLoss(), context)) {
      buckets.run(backup.source());
      lostVersions = buckets.lostVersions();
    }
  }

  long lostVersions() {
    return lostVersions;
  }
}
