package io.flotilla.zookeeper.transfer;

import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.gateway.TreeOutcome;
import io.flotilla.zookeeper.tree.SavedZnode;
import io.flotilla.zookeeper.tree.Tally;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeQuery;
import io.flotilla.zookeeper.tree.TreeReply;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The steps of an import. Each may be repeated, on any node. {@link TreeCommand.ImportStep} lists the replies. Thread-safe.
 *
 * @param limit for each call to the tree
 */
public record TreeImports(TreeClient tree, Duration limit) {
  public CompletionStage<TreeOutcome> state() {
    return tree.ask(new TreeQuery.DescribeImport(), limit);
  }

  /** Begins the attempt that the caller has named. A late copy has no effect, also if a stalled node sends it. */
  public CompletionStage<TreeOutcome> begin(TreeCommand.BeginImport named) {
    return tree.send(named, true, limit);
  }

  /** The same for a subtree. A full group refuses it. */
  public CompletionStage<TreeOutcome> beginSubtree(TreeCommand.BeginSubtreeImport named) {
    return tree.send(named, false, limit);
  }

  /** Begins a new attempt, whose number is in the reply. The token must be random. A late call ends any later attempt. */
  public CompletionStage<TreeOutcome> begin(long token) {
    return state().thenCompose(outcome -> outcome instanceof TreeOutcome.Replied(TreeReply.ImportState state)
        ? tree.send(new TreeCommand.BeginImport(state.attempt().number() + 1, state.zxid(), token), true, limit)
        : CompletableFuture.completedFuture(outcome));
  }

  /** Loads the znodes that follow the first {@code after} ones. They must fit into one command. */
  public CompletionStage<TreeOutcome> load(long attempt, long after, List<SavedZnode> znodes) {
    return tree.send(new TreeCommand.ImportPage(attempt, after, znodes), false, limit);
  }

  public CompletionStage<TreeOutcome> finish(long attempt, Tally sent, long zxid) {
    return tree.send(new TreeCommand.FinishImport(attempt, sent, zxid), true, limit);
  }

  public CompletionStage<TreeOutcome> giveUp(long attempt) {
    return tree.send(new TreeCommand.GiveUpImport(attempt), true, limit);
  }

  /** Ends all sessions of a tree that has come back with copies of the data folders, and lets it continue at this zxid. */
  public CompletionStage<TreeOutcome> raiseZxid(long zxid) {
    return tree.send(new TreeCommand.RaiseZxid(zxid), true, limit).thenCompose(outcome -> {
      if (outcome instanceof TreeOutcome.Replied(TreeReply.Summary summary)) {
        return summary.zxid() < zxid ? raiseZxid(zxid) : state();
      }
      return CompletableFuture.completedFuture(outcome);
    });
  }
}
