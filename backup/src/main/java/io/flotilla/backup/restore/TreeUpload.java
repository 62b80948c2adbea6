package io.flotilla.backup.restore;

import io.flotilla.backup.ZnodeLines;
import io.flotilla.backup.calls.TreeCalls;
import io.flotilla.work.CommandContext;
import io.flotilla.work.Progress;
import io.flotilla.zookeeper.tree.SavedZnode;
import io.flotilla.zookeeper.tree.Tally;
import java.io.IOException;

/** Loads znodes, each parent before its children. */
public final class TreeUpload extends Upload<SavedZnode> {
  private static final Words WORDS =
      new Words("the znodes", Progress.Unit.ZNODES, "The tree is open, and as it was before.", "flotilla zk give-up");

  private final TreeCalls tree;
  private Tally tally = Tally.EMPTY;

  /** Closes the tree for sessions. */
  public TreeUpload(TreeCalls tree, CommandContext context) throws IOException {
    this(tree, tree.begin(), context);
  }

  /** Continues an attempt that the caller has begun. */
  public TreeUpload(TreeCalls tree, long attempt, CommandContext context) {
    super(tree, attempt, SavedZnode.PAGE_BYTES, WORDS, context);
    this.tree = tree;
  }

  public Tally tally() {
    return tally;
  }

  @Override
  int add(SavedZnode znode) throws IOException {
    addLine(ZnodeLines.write(znode), znode.sizeBytes());
    tally = tally.plus(znode);
    return 1;
  }

  @Override
  long open(long zxid) throws IOException {
    return tree.finish(attempt, tally, zxid);
  }
}
