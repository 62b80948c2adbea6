package io.flotilla.cli.zookeeper;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.backup.calls.TreeCalls;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.TerminalContext;
import io.flotilla.terminal.Interruption;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Progress;
import io.flotilla.zookeeper.tree.Paths;
import io.flotilla.zookeeper.tree.SavedZnode;
import io.flotilla.zookeeper.tree.ZnodeKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla zk export}. It writes nothing until it has read all znodes. */
@Command(name = "export", description = "Writes the tree or a subtree as a snapshot that ZooKeeper 3.9 starts from. Needs admin.",
    footer = {"", "Keeps data, ACLs, Stat, sequence numbers, containers and TTLs. Drops sessions and ephemeral znodes. Changes nothing "
        + "in the cluster, so stop the applications first. Then copy the folder version-2 into the empty dataDir of each server."})
final class ZkExportCommand implements Callable<Integer> {
  private static final int USUAL_MAX_BUFFER = 1_048_575;

  @Spec
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Parameters(paramLabel = "FOLDER", description = "gets the folder version-2, which must not exist")
  private Path folder;

  @Option(names = "--from", paramLabel = "PATH", description = "export only this subtree, with its parents and quotas (default: /)")
  private String from = Paths.ROOT;

  @Option(names = "--json", description = "print JSON")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException {
    var _ = SubtreeMove.checked(spec, "--from", from);
    try {
      return Interruption.reaching(this::run);
    } catch (OutOfMemoryError e) {
      throw new CommandFailedException("The znodes do not fit into the heap of %s. Allow more, such as JDK_JAVA_OPTIONS=-Xmx8g."
          .formatted(Quantities.bytes(Runtime.getRuntime().maxMemory())), e);
    }
  }

  private int run() throws IOException {
    if (Files.exists(folder.resolve(ZooKeeperFolder.VERSION_FOLDER), LinkOption.NOFOLLOW_LINKS)) {
      throw new CommandFailedException("%s exists: must be a new folder, because ZooKeeper would mix its files with the export"
          .formatted(folder.resolve(ZooKeeperFolder.VERSION_FOLDER)));
    }
    if (Files.exists(folder) && !Files.isDirectory(folder)) {
      throw new CommandFailedException(folder + " is not a folder");
    }
    TreeCalls.State _ = new RemoteTree(endpoints, spec.commandLine().getErr()).state("");
    List<SavedZnode> znodes;
    long zxid;
    try (RemoteExport export = new RemoteExport(endpoints, spec.commandLine().getErr())) {
      znodes = read(export);
      zxid = SnapshotFile.firstZxidAfter(export.zxid());
    }
    if (znodes.stream().noneMatch(znode -> znode.path().equals(from))) {
      throw new CommandFailedException(SavedZnode.describe(from, "the tree does not have it, or it is ephemeral"));
    }
    print(SnapshotFile.write(Files.createDirectories(folder), zxid, znodes), zxid, znodes);
    return 0;
  }

  private List<SavedZnode> read(RemoteExport export) throws IOException {
    List<SavedZnode> znodes = new ArrayList<>();
    try (Progress progress = TerminalContext.of(spec).progress("reading", Progress.Unit.ZNODES, Progress.UNKNOWN)) {
      for (List<SavedZnode> page = export.nextPage(); !page.isEmpty(); page = export.nextPage()) {
        page.stream().filter(znode -> isWanted(znode.path())).forEach(znodes::add);
        progress.advance(page.size());
      }
    }
    return znodes;
  }

  private boolean isWanted(String path) {
    return Paths.isBuiltIn(path) || isInLineOf(path, from) || isInLineOf(path, Paths.QUOTA + from);
  }

  /** Whether the path is an ancestor of {@code top}, or in its subtree. */
  private static boolean isInLineOf(String path, String top) {
    return Paths.isWithin(path, top) || Paths.isWithin(top, path);
  }

  private void print(Path file, long zxid, List<SavedZnode> znodes) {
    long bytes = znodes.stream().mapToLong(SavedZnode::dataBytes).sum();
    spec.commandLine().getOut().println(json
        ? JSON.createObjectNode().put("file", file.toString()).put("znodes", znodes.size()).put("bytes", bytes).put("zxid", zxid)
        : "Exported %s (%s) to %s.".formatted(Quantities.count(znodes.size(), "znode"), Quantities.bytes(bytes), file));
    if (znodes.stream().anyMatch(znode -> znode.kind() instanceof ZnodeKind.Ttl)) {
      TerminalContext.of(spec).say("Some znodes have a TTL, so start the servers with -Dzookeeper.extendedTypesEnabled=true.");
    }
    long largest = znodes.stream().mapToLong(SavedZnode::dataBytes).max().orElseThrow();
    if (largest > USUAL_MAX_BUFFER) {
      TerminalContext.of(spec).say("A znode has %s bytes, so start the servers with at least that -Djute.maxbuffer.".formatted(largest));
    }
  }
}
