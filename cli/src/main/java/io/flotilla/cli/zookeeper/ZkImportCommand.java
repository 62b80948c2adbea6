package io.flotilla.cli.zookeeper;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.backup.calls.TreeCalls;
import io.flotilla.backup.restore.TreeUpload;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.TerminalContext;
import io.flotilla.terminal.Interruption;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import io.flotilla.zookeeper.tree.SavedZnode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla zk import}. It reads and checks everything before it closes the cluster's tree. */
@Command(name = "import", description = "Loads the data of a stopped ZooKeeper into the cluster's unused tree. Needs admin.",
    footer = {"", "Keeps data, ACLs, Stat, sequence numbers, containers, TTLs and the zxid. Drops sessions and ephemeral znodes. "
        + "Only reads ZooKeeper's folders. Clients cannot connect until the import completes. If it is interrupted, rerun it."})
final class ZkImportCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Parameters(paramLabel = "DATA_DIR", description = "the dataDir of the ensemble's last leader")
  private Path dataDir;

  @Option(names = "--log-dir", paramLabel = "DIR", description = "its dataLogDir, if zoo.cfg has one")
  private Optional<Path> logDir = Optional.empty();

  @Option(names = "--json", description = "print JSON")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException {
    try {
      return Interruption.reaching(this::run);
    } catch (OutOfMemoryError e) {
      throw new CommandFailedException(("The tree does not fit into the heap of %s. Allow twice as much as ZooKeeper had, "
          + "such as JDK_JAVA_OPTIONS=-Xmx8g.").formatted(Quantities.bytes(Runtime.getRuntime().maxMemory())), e);
    }
  }

  private int run() throws IOException, InterruptedException {
    ZooKeeperFolder folder = ZooKeeperFolder.open(dataDir, logDir);
    RemoteTree tree = new RemoteTree(endpoints, spec.commandLine().getErr());
    TreeCalls.State state = tree.state("");
    state.requireUnused("stop its clients and delete their znodes, or use a new cluster");
    FolderContent content = read(folder, state);
    Iterator<SavedZnode> znodes = content.znodes().iterator();
    try (TreeUpload upload = new TreeUpload(tree, TerminalContext.of(spec))) {
      upload.send(() -> znodes.hasNext() ? Optional.of(znodes.next()) : Optional.empty(), content.znodes().size());
      folder.requireUnchanged();
      long zxid = upload.finish(content.zxid());
      content.warnings(state.limits().maxAnswerBytes()).forEach(this::say);
      print(content, zxid);
      say("Recommended: set flotilla.zookeeper.local-reads = on, so that reads need no round trip, as in ZooKeeper.");
    }
    return 0;
  }

  private FolderContent read(ZooKeeperFolder folder, TreeCalls.State state) throws IOException, InterruptedException {
    FolderContent content;
    try (Replay replay = new Replay(folder, this::say)) {
      content = new FolderContent(replay.run(), state.containerDelayMillis(), System.currentTimeMillis());
    }
    for (SavedZnode znode : content.znodes()) {
      Optional<String> problem = znode.problem().map(znode::describe).or(() -> state.limits().problemOf(znode));
      if (problem.isPresent()) {
        throw new CommandFailedException(problem.get());
      }
    }
    return content;
  }

  private void print(FolderContent content, long zxid) {
    long bytes = content.znodes().stream().mapToLong(SavedZnode::dataBytes).sum();
    spec.commandLine().getOut().println(json
        ? JSON.createObjectNode().put("znodes", content.znodes().size()).put("bytes", bytes).put("zxid", zxid)
            .put("droppedSessions", content.sessions()).put("droppedEphemerals", content.ephemerals())
        : "Imported %s (%s). The tree continues at zxid 0x%x.%nDropped %s and %s. Clients get new sessions.".formatted(
            Quantities.count(content.znodes().size(), "znode"), Quantities.bytes(bytes), zxid,
            Quantities.count(content.sessions(), "session"), Quantities.count(content.ephemerals(), "ephemeral znode")));
  }

  private void say(String line) {
    spec.commandLine().getErr().println(line);
    spec.commandLine().getErr().flush();
  }
}
