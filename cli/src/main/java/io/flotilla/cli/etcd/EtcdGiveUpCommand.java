package io.flotilla.cli.etcd;

import io.flotilla.backup.calls.EtcdCalls;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code flotilla etcd give-up}. */
@Command(name = "give-up", description =
    "Aborts an unfinished import or restore of etcd's keys, so that clients are served again. Needs admin.")
final class EtcdGiveUpCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Override
  public Integer call() throws IOException {
    RemoteEtcd store = new RemoteEtcd(endpoints, spec.commandLine().getErr());
    EtcdCalls.ImportState state = store.state("");
    if (state.isLoading() && !store.giveUp(state.attempt())) {
      throw new CommandFailedException("another import has just begun; rerun this command to abort it");
    }
    spec.commandLine().getOut().println(state.isLoading()
        ? "Dropped %s. The store is open, and empty.".formatted(Quantities.count(state.keys(), "key"))
        : "No import is in progress.");
    return 0;
  }
}
