package io.flotilla.cli.backup;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BackupSummary;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.EtcdTally;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.etcd.EtcdUpload;
import io.flotilla.cli.etcd.RemoteEtcd;
import io.flotilla.kv.move.ShardAdmin;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.Consumer;

/** Restores etcd's keys from a verified backup that has them. */
record EtcdRestore(RemoteEtcd store, Path file, BackupSummary backup, Consumer<String> notes) {
  /**
   * Loads the keys, runs the step, and only then opens their store. So if the cluster refuses either, it has no part of
   * the backup.
   * If an earlier run has restored the keys, only the step runs.
   */
  <T> T around(TreeRestore.Step<T> step) throws IOException {
    return around(step, true);
  }

  /** Restores nothing else. */
  BackupSummary alone() throws IOException {
    return around(() -> backup, false);
  }

  private <T> T around(TreeRestore.Step<T> step, boolean isPartOfMore) throws IOException {
    String orLeaveOut = isPartOfMore ? ", or leave out etcd's keys with --without-etcd" : "";
    String source = "backup " + backup.sha256();
    RemoteEtcd.ImportState state = store.state(orLeaveOut);
    if (isPartOfMore && state.hasImported(source) && state.isInUse()) {
      notes.accept("etcd's keys have already been restored from this backup, and stay as they are.");
      return step.run();
    }
    state.requireUnused("stop them and delete those, " + (isPartOfMore ? "" : "or ") + "restore into a new cluster"
        + orLeaveOut);
    try (BackupReader reader = BackupReader.open(InputFile.open(file)); EtcdUpload upload = store.begin(state, source)) {
      EtcdTally sent = upload.send(reader::nextOfEtcd, backup.etcd().keys());
      if (!sent.equals(backup.etcd()) || !reader.summary().sha256().equals(backup.sha256())) {
        throw new BadFileException("it has changed since it was verified");
      }
      T result = step.run();
      upload.finish(unusedRevision());
      return result;
    }
  }

  /** A jump alone would give the same revisions again if one backup is restored twice. */
  private long unusedRevision() {
    return Math.max(backup.header().etcdRevision().orElseThrow() + EtcdUpload.REVISION_JUMP,
        ShardAdmin.unusedRevision(Instant.now()));
  }
}
