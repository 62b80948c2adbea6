package io.flotilla.cli;

import io.flotilla.node.NodeMain;
import java.io.PrintWriter;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code flotilla completion}: prints the script with which a shell completes commands and options. */
@Command(name = "completion", mixinStandardHelpOptions = true,
    description = "Prints a script that lets bash and zsh complete commands and options.",
    footer = {"", "Add this line to ~/.bashrc or ~/.zshrc: source <(flotilla completion)"})
final class CompletionCommand implements Runnable {
  @Spec
  private CommandSpec spec;

  @Override
  public void run() {
    CommandLine flotilla = FlotillaCommand.commandLine();
    // NodeCommand only passes its arguments on. The options are those of NodeMain.
    flotilla.getCommandSpec().removeSubcommand("node");
    flotilla.addSubcommand(new NodeMain());
    PrintWriter out = spec.commandLine().getOut();
    AutoComplete.bash("flotilla", flotilla).lines().forEach(out::println);
  }
}
