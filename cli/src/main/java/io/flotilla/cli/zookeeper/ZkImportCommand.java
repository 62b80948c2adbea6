package io.flotilla.cli.zookeeper;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.backup.calls.TreeCalls;
import io.flotilla.backup.restore.TreeUpload;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.TerminalContext;
import io.flotilla.terminal.Interruption;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import io.flotilla.zookeeper.tree.Paths;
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
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla zk import}. It reads and checks everything before it changes the cluster. */
@Command(name = "import", description = "Loads the tree or a subtree from the folder of a stopped ZooKeeper server. Needs admin.",
    footer = {"", "Keeps data, ACLs, Stat, sequence numbers, containers, TTLs and the zxid. Drops sessions and ephemeral znodes. "
        + "Only reads ZooKeeper's folders. If it is interrupted, rerun it.", "",
        "The whole tree needs an unused cluster, whose clients cannot connect until the import completes. A subtree appears at once, "
        + "while other clients go on."})
final class ZkImportCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Parameters(paramLabel = "DATA_DIR", description = "the dataDir of the ensemble's last leader")
  private Path dataDir;

  @Option(names = "--log-dir", paramLabel = "DIR", description = "its dataLogDir, if zoo.cfg has one")
  private Optional<Path> logDir = Optional.empty();

  @Option(names = "--from", paramLabel = "PATH", description = "import only this subtree, such as /kafka (default: /)")
  private String from = Paths.ROOT;

  @Option(names = "--into", paramLabel = "PATH", description = "its new path, which must not exist (default: that of --from)")
  private Optional<String> into = Optional.empty();

  @Option(names = "--without-last-writes", description = "accept a snapshot without its logs, or a log whose last record is torn")
  private boolean mayLackLastWrites;

  @Option(names = "--without-quotas", description = "accept that a subtree loses its quotas")
  private boolean mayLackQuotas;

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
    SubtreeMove move = chosenMove();
    ZooKeeperFolder folder = ZooKeeperFolder.open(dataDir, logDir);
    RemoteTree tree = new RemoteTree(endpoints, spec.commandLine().getErr());
    TreeCalls.State state = tree.state("");
    if (move.isWholeTree()) {
      state.requireUnused("stop its clients and delete their znodes, use a new cluster, or import a subtree with --from or --into");
    }
    FolderContent content = read(folder, move, state);
    Iterator<SavedZnode> znodes = content.znodes().iterator();
    long attempt = move.isWholeTree() ? tree.begin() : tree.beginSubtree(move.into());
    try (TreeUpload upload = new TreeUpload(tree, attempt, TerminalContext.of(spec))) {
      upload.send(() -> znodes.hasNext() ? Optional.of(znodes.next()) : Optional.empty(), content.znodes().size());
      folder.requireUnchanged();
      long zxid = upload.finish(content.zxid());
      content.warnings(state.limits().maxAnswerBytes()).forEach(this::say);
      print(content, zxid);
      say("Recommended: set flotilla.zookeeper.local-reads = on, so that reads need no round trip, as in ZooKeeper.");
    }
    return 0;
  }

  private SubtreeMove chosenMove() {
    SubtreeMove move = new SubtreeMove(SubtreeMove.checked(spec, "--from", from), SubtreeMove.checked(spec, "--into", into.orElse(from)));
    if (move.into().equals(Paths.ROOT) && !move.isWholeTree()) {
      throw new ParameterException(spec.commandLine(), "--into = /: must be a path that does not exist, unless --from is / too");
    }
    return move;
  }

  private FolderContent read(ZooKeeperFolder folder, SubtreeMove move, TreeCalls.State state) throws IOException, InterruptedException {
    FolderContent content;
    try (Replay replay = new Replay(folder, move.from(), mayLackLastWrites, this::say)) {
      content = new FolderContent(replay.run(), move, state.containerDelayMillis(), System.currentTimeMillis());
    }
    folder.requireUnchanged();
    if (content.zxid() > SavedZnode.MAX_ZXID) {
      throw new CommandFailedException("ZooKeeper's zxid is 0x%x: must be at most 0x%x".formatted(content.zxid(), SavedZnode.MAX_ZXID));
    }
    if (content.losesQuotas() && !mayLackQuotas) {
      throw new CommandFailedException("The subtree has quotas, which cannot be imported with it. Add --without-quotas, and set them again "
          + "with zkCli's setquota.");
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
