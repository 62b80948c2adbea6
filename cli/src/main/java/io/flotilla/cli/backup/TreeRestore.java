package io.flotilla.cli.backup;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BackupSummary;
import io.flotilla.backup.BadFileException;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.zookeeper.RemoteTree;
import io.flotilla.cli.zookeeper.TreeUpload;
import io.flotilla.kv.move.ShardAdmin;
import io.flotilla.zookeeper.tree.Tally;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** Restores ZooKeeper's tree from a verified backup that has one. */
record TreeRestore(RemoteTree tree, Path file, BackupSummary backup, Consumer<String> notes) {
  /** A step that the cluster may refuse. */
  interface Step<T> {
    T run() throws IOException;
  }

  /**
   * Loads the znodes, runs the step, and only then opens the tree. So if the cluster refuses either, nothing has changed.
   *
   * @param continuation replaces the step if an earlier run has restored the tree, which then stays as it is. Its result
   *     is empty if there is nothing to continue
   */
  <T> T around(Step<T> step, Step<Optional<T>> continuation) throws IOException {
    Tally znodes = backup.znodes();
    RemoteTree.State state = tree.state(", or leave out the backup's tree with --without-tree");
    Optional<T> continued = state.hasImported(znodes) && state.whyUsed().isPresent() ? continuation.run() : Optional.empty();
    if (continued.isPresent()) {
      notes.accept("The tree has already been restored from this backup, and stays as it is.");
      return continued.get();
    }
    state.requireUnused("stop its clients and delete their znodes, restore into a new cluster, "
        + "or leave out the backup's tree with --without-tree");
    try (BackupReader reader = BackupReader.open(InputFile.open(file)); TreeUpload upload = tree.begin()) {
      if (!upload.send(reader::nextZnode, znodes.znodes()).equals(znodes)) {
        throw new BadFileException("it has changed since it was verified");
      }
      T result = step.run();
      upload.finish(unusedZxid());
      return result;
    }
  }

  /** The former cluster has gone on after the backup. Its clients may have used its zxids as fencing tokens. */
  private long unusedZxid() {
    return Math.max(backup.header().treeZxid().orElseThrow(), ShardAdmin.unusedRevision(Instant.now()));
  }
}
