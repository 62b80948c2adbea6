package io.flotilla.cli.local;

import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.convert.Conversion;
import io.flotilla.convert.NodeFolder;
import io.flotilla.os.DurableFiles;
import io.flotilla.terminal.Interruption;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

/** The part of {@code flotilla upgrade} that converts folders of format 1. */
public final class FolderConversion {
  /** What became of the folders. A refusal or a failure is an exception. */
  public enum Result { CONVERTED, NOTHING_TO_CONVERT }

  private final CommandLine commandLine;

  public FolderConversion(CommandLine commandLine) {
    this.commandLine = commandLine;
  }

  /**
   * Converts the folders, and prints the report. If there is nothing to convert, it prints nothing and takes no lock,
   * so the cluster may be running.
   *
   * @param named folders of local clusters, or data folders of nodes
   */
  public Result run(List<Path> named) throws IOException, InterruptedException {
    List<NodeFolder> folders = nodeFolders(named);
    if (!needConversion(folders)) {
      return Result.NOTHING_TO_CONVERT;
    }
    List<String> report = Interruption.reaching(() -> convert(folders));
    for (Path folder : named) {
      keepPlan(folder);
    }
    report.forEach(commandLine.getOut()::println);
    return Result.CONVERTED;
  }

  /** Refuses a path that is neither the folder of a local cluster nor that of a node. */
  public static void requireData(Path folder) throws IOException {
    if (!Files.exists(folder.resolve(ClusterPlan.NAME))) {
      NodeFolder.named(folder).requireMarked();
    }
  }

  /** Why this version cannot start the local cluster in a folder, with the remedy. */
  static Optional<String> obstacle(Path folder) {
    try {
      if (!needConversion(nodeFolders(List.of(folder)))) {
        return Optional.empty();
      }
    } catch (IOException _) {
      return Optional.empty(); // The command or the node that needs the unreadable file reports it.
    }
    return Optional.of(("%s has data of format 1, from an earlier version. Once its nodes are stopped, "
        + "convert it with: flotilla upgrade --data %s").formatted(folder, folder));
  }

  private List<String> convert(List<NodeFolder> folders) throws IOException {
    try {
      return Conversion.run(folders, commandLine.getErr()::println);
    } catch (IOException | OutOfMemoryError failure) {
      commandLine.getErr().println(reasonOf(failure));
      throw new CommandFailedException(
          "The conversion is not done. The old data is unchanged, and you can rerun the command.", failure);
    }
  }

  private static String reasonOf(Throwable failure) {
    if (Thread.currentThread().isInterrupted()) {
      return "Interrupted.";
    }
    return switch (failure) {
      case OutOfMemoryError _ -> "The keys do not fit into the memory. Set a larger heap, such as JDK_JAVA_OPTIONS=-Xmx8g.";
      case FileSystemException file -> CommandFailedException.describe(file) + ".";
      default -> failure.getMessage() + ".";
    };
  }

  /** The earlier version cannot read the plan once {@code up} has added to it, so a way back needs a copy. */
  private static void keepPlan(Path folder) throws IOException {
    Path plan = folder.resolve(ClusterPlan.NAME);
    if (Files.exists(plan)) {
      DurableFiles.write(folder.resolve(ClusterPlan.NAME + NodeFolder.KEPT_SUFFIX), Files.readAllBytes(plan));
    }
  }

  private static List<NodeFolder> nodeFolders(List<Path> named) throws IOException {
    List<NodeFolder> folders = new ArrayList<>();
    for (Path folder : named) {
      Optional<ClusterPlan> plan = ClusterPlan.read(folder);
      if (plan.isEmpty()) {
        folders.add(NodeFolder.named(folder));
      }
      for (ClusterPlan.Node node : plan.map(ClusterPlan::nodes).orElse(List.of())) {
        folders.add(NodeFolder.planned(folder.resolve(node.id()), node.id()));
      }
    }
    Map<Path, NodeFolder> distinct = new LinkedHashMap<>();
    folders.forEach(folder -> distinct.putIfAbsent(folder.path(), folder));
    return List.copyOf(distinct.values());
  }

  private static boolean needConversion(List<NodeFolder> folders) throws IOException {
    for (NodeFolder folder : folders) {
      if (folder.needsConversion()) {
        return true;
      }
    }
    return false;
  }
}
