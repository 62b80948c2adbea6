package io.flotilla.backup.restore;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.calls.TreeCalls;
import io.flotilla.backup.order.PartLoader;
import io.flotilla.kv.move.ShardAdmin;
import io.flotilla.work.CommandContext;
import io.flotilla.zookeeper.tree.Tally;
import java.io.IOException;
import java.util.Optional;

/** Stages all znodes, and then opens the tree. An unfinished tree is loaded again from its start. */
final class TreeLoader implements PartLoader {
  /** Whether the rest of an earlier restore remains to be done. */
  interface Continuation {
    boolean isPossible() throws IOException;
  }

  private static final String OR_LEAVE_OUT = "or leave out the backup's tree with --without-tree";

  private final TreeCalls tree;
  private final VerifiedBackup backup;
  private final Continuation continuation;
  private final CommandContext context;
  private boolean isRestored;
  private Optional<TreeUpload> upload = Optional.empty();

  TreeLoader(TreeCalls tree, VerifiedBackup backup, Continuation continuation, CommandContext context) {
    this.tree = tree;
    this.backup = backup;
    this.continuation = continuation;
    this.context = context;
  }

  @Override
  public void check() throws IOException {
    TreeCalls.State state = tree.state(", " + OR_LEAVE_OUT);
    isRestored = state.hasImported(backup.summary().znodes()) && state.whyUsed().isPresent() && continuation.isPossible();
    if (!isRestored) {
      state.requireUnused("stop its clients and delete their znodes, restore into a new cluster, " + OR_LEAVE_OUT);
    }
  }

  @Override
  public void stage() throws IOException {
    if (isRestored) {
      return;
    }
    Tally znodes = backup.summary().znodes();
    try (BackupReader reader = backup.source().read()) {
      upload = Optional.of(new TreeUpload(tree, context));
      upload.get().send(reader::nextZnode, znodes.znodes());
      if (!upload.get().tally().equals(znodes)) {
        throw new BadFileException("it has changed since it was verified");
      }
    }
  }

  /** The former cluster has gone on after the backup. Its clients may have used its zxids as fencing tokens. */
  @Override
  public void load() throws IOException {
    if (isRestored) {
      context.say("The tree has already been restored from this backup, and stays as it is.");
    } else {
      upload.orElseThrow().finish(Math.max(backup.header().treeZxid().orElseThrow(), ShardAdmin.unusedRevision(context.now())));
    }
  }

  @Override
  public void giveUp() {
    upload.ifPresent(Upload::close);
  }
}
