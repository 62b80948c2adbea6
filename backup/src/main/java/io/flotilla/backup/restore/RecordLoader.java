package io.flotilla.backup.restore;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.PartRecord;
import io.flotilla.backup.calls.PartCalls;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.order.PartLoader;
import io.flotilla.work.CommandContext;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Loads the records of a {@code BackupPart}. */
sealed class RecordLoader implements PartLoader permits FileLoader {
  /** Each register and S3 key costs a round of consensus, and a request must end in time. */
  private static final int PAGE_RECORDS = 256;

  final PartCalls calls;
  final VerifiedBackup backup;
  final CommandContext context;

  private final String part;
  private final PartCalls.Cluster cluster;

  RecordLoader(String part, PartCalls calls, PartCalls.Cluster cluster, VerifiedBackup backup, CommandContext context) {
    this.part = part;
    this.calls = calls;
    this.cluster = cluster;
    this.backup = backup;
    this.context = context;
  }

  @Override
  public void check() throws IOException {
    try {
      requireRoom(cluster.hasData().containsKey(part));
    } catch (CommandFailedException refused) {
      throw new CommandFailedException("%s, or leave that part out with --without %s. Nothing was changed"
          .formatted(refused.getMessage(), part), refused);
    }
  }

  /** The quotas and an application's part refuse the question for their position if they cannot be loaded. */
  void requireRoom(boolean isInCluster) throws IOException {
    if (!isInCluster) {
      throw refusal("but the cluster lacks it: start the program that has it");
    }
    if (Parts.isOfApplication(part) || part.equals(Parts.QUOTAS)) {
      var _ = newLoad();
    }
  }

  CommandFailedException refusal(String reason) {
    return new CommandFailedException("the backup has %s, %s".formatted(Parts.describe(part), reason));
  }

  @Override
  public void load() throws IOException, InterruptedException {
    try {
      loadRecords();
    } catch (CommandFailedException failure) {
      throw new CommandFailedException("%s\nThe restore has stopped in %s. The same command continues it. %s%s"
          .formatted(failure.getMessage(), Parts.describe(part), VerifiedBackup.GIVE_UP,
              backup.source().packs().isPresent() ? " There, --backup can choose another backup." : ""), failure);
    }
  }

  void loadRecords() throws IOException, InterruptedException {
    PartLoad load = newLoad();
    try (BackupReader reader = backup.source().read();
        Progress progress = context.progress("restoring " + part, Progress.Unit.BYTES, Progress.UNKNOWN)) {
      List<byte[]> page = new ArrayList<>();
      long bytes = 0;
      for (Optional<PartRecord> next = reader.nextRecord(); next.isPresent(); next = reader.nextRecord()) {
        if (next.get().part().equals(part) && !load.skipsNext()) {
          page.add(next.get().data());
          bytes += page.getLast().length;
          progress.advance(page.getLast().length);
        }
        if (bytes >= PartLoad.PAGE_BYTES || page.size() == PAGE_RECORDS) {
          load.send(page, false);
          page.clear();
          bytes = 0;
        }
      }
      load.send(page, true);
    }
  }

  private PartLoad newLoad() throws IOException {
    return new PartLoad(calls, part, backup.summary().sha256(), List.of());
  }
}
