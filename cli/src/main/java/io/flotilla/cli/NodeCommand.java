package io.flotilla.cli;

import io.flotilla.node.NodeMain;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** {@code flotilla node}: exists for the help text. The launcher starts {@link NodeMain} directly, with the JVM options of a node. */
@Command(name = "node", description = "Runs one node in the foreground, for real deployments.", mixinStandardHelpOptions = true)
final class NodeCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Unmatched
  private List<String> arguments = new ArrayList<>();

  @Override
  public Integer call() {
    return new CommandLine(new NodeMain()).setOut(spec.commandLine().getOut()).setErr(spec.commandLine().getErr())
        .execute(arguments.toArray(String[]::new));
  }
}
