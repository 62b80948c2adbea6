package io.flotilla.simulation.scenario.restore;

import io.flotilla.backup.ZnodeLines;
import io.flotilla.backup.calls.TreeCalls;
import io.flotilla.cluster.node.PartRefusal;
import io.flotilla.zookeeper.gateway.TreeOutcome;
import io.flotilla.zookeeper.transfer.TreeImports;
import io.flotilla.zookeeper.transfer.ZnodeLimits;
import io.flotilla.zookeeper.tree.ImportAttempt;
import io.flotilla.zookeeper.tree.SavedZnode;
import io.flotilla.zookeeper.tree.Tally;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeReply;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Does what the routes under {@code /v1/zookeeper/import} do. */
record SimulatedTreeCalls(SimulatedCommand command) implements TreeCalls {
  static final ZnodeLimits LIMITS = new ZnodeLimits(1 << 20, 1 << 20, 1 << 20);

  @Override
  public State state(String otherwise) {
    TreeReply.ImportState state = call(TreeImports::state);
    ImportAttempt attempt = state.attempt();
    return new State(attempt.number(), attempt.phase().name().toLowerCase(Locale.ROOT), attempt.loaded(), state.zxid(),
        state.whyUsed(), LIMITS, 0);
  }

  @Override
  public long begin() {
    State seen = state("");
    TreeCommand.BeginImport named = new TreeCommand.BeginImport(seen.attempt() + 1, seen.zxid(), command.randomLong());
    return call(imports -> imports.begin(named)).attempt().number();
  }

  @Override
  public void load(long attempt, long after, byte[] lines) throws IOException {
    List<SavedZnode> page = ZnodeLines.read(lines);
    call(imports -> imports.load(attempt, after, page));
  }

  @Override
  public long finish(long attempt, Tally sent, long zxid) {
    return command.reached("open tree", call(imports -> imports.finish(attempt, sent, zxid)).zxid());
  }

  @Override
  public boolean giveUp(long attempt) {
    return call(imports -> imports.giveUp(attempt)).attempt().number() == attempt;
  }

  private TreeReply.ImportState call(Function<TreeImports, CompletionStage<TreeOutcome>> step) {
    return command.call(node -> step.apply(new TreeImports(Shelves.treeAt(node), Shelves.LIMIT)).thenApply(outcome -> switch (outcome) {
      case TreeOutcome.Replied(TreeReply.ImportState state) -> state;
      case TreeOutcome.Unknown _ -> throw PartRefusal.temporary("the tree does not answer");
      case TreeOutcome.Replied _, TreeOutcome.Full _ -> throw PartRefusal.lasting(outcome.toString());
    }));
  }
}
