package io.flotilla.cli.zookeeper;

import io.flotilla.backup.calls.TreeCalls;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.text.Quantities;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code flotilla zk give-up}. */
@Command(name = "give-up", description = "Aborts an unfinished import or restore of the tree or a subtree. Needs admin.")
final class GiveUpCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Override
  public Integer call() throws IOException {
    RemoteTree tree = new RemoteTree(endpoints, spec.commandLine().getErr());
    TreeCalls.State state = tree.state("");
    if (state.isLoading()) {
      tree.giveUp(state.attempt());
    }
    spec.commandLine().getOut().println(state.isLoading()
        ? "Dropped %s. The tree is open, and as it was before.".formatted(Quantities.count(state.loaded().znodes(), "znode"))
        : "No import is in progress.");
    return 0;
  }
}
