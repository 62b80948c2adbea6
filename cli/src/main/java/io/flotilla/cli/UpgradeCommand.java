package io.flotilla.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla upgrade}: brings a cluster's data to this version. */
@Command(name = "upgrade", description = "Converts the data of a stopped cluster from format 1.",
    footer = {"", "Every key keeps its value, version and revision. The old folders stay beside the new ones, as NAME.format-1.",
      "After a crash or Ctrl-C, repeat the command."})
final class UpgradeCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Option(names = "--data", defaultValue = ".flotilla", paramLabel = "DIR",
      description = "data folder of a local cluster (default: ${DEFAULT-VALUE})")
  private Path data;

  @Parameters(paramLabel = "FOLDER", arity = "0..*", description = "data folders of all nodes, instead of --data")
  private List<Path> folders = List.of();

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<Path> named = folders.isEmpty() ? List.of(data) : folders;
    if (new FolderConversion(spec.commandLine()).run(named) == FolderConversion.Result.NOTHING_TO_CONVERT) {
      for (Path folder : named) {
        FolderConversion.requireData(folder);
        spec.commandLine().getOut().println(folder + " needs no conversion.");
      }
    }
    return 0;
  }
}
