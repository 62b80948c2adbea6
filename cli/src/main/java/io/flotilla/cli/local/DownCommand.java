package io.flotilla.cli.local;

import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.cli.common.LocalNode;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code flotilla down}: stops the nodes of a data folder. */
@Command(name = "down", mixinStandardHelpOptions = true, description = "Stops the nodes that 'up' started. Keeps their data.")
public final class DownCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Option(names = "--data", defaultValue = ".flotilla", paramLabel = "DIR", description = "data folder (default: ${DEFAULT-VALUE})")
  private Path data;

  @Override
  public Integer call() throws IOException, InterruptedException {
    LocalCluster cluster = new LocalCluster(data);
    if (!Files.isDirectory(cluster.folder())) {
      throw new CommandFailedException("there is no folder " + cluster.folder());
    }
    return cluster.alone(() -> stop(cluster));
  }

  private int stop(LocalCluster cluster) throws IOException, InterruptedException {
    List<LocalNode> running = cluster.running();
    if (!running.isEmpty() || Files.exists(cluster.folder().resolve(ClusterPlan.NAME))) { // Otherwise a nodes.json is not ours to delete.
      cluster.stop(running, spec.commandLine().getOut()::println);
    }
    if (running.isEmpty()) {
      spec.commandLine().getOut().println("no node of %s is running".formatted(cluster.folder()));
    }
    FolderConversion.obstacle(cluster.folder()).ifPresent(spec.commandLine().getErr()::println);
    return 0;
  }
}
