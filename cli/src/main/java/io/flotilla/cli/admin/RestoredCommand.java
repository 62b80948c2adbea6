package io.flotilla.cli.admin;

import static io.flotilla.cli.common.AdminRequests.path;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.files.FilePart;
import io.flotilla.files.node.NamespaceClient;
import io.flotilla.kv.move.ShardAdmin;
import io.flotilla.work.CommandFailedException;
import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.tree.TreeCommand;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** {@code flotilla restored}: the last step of going back to copies of the data folders. */
@Command(name = "restored",
    description = "Raises all revisions, zxids and versions after you have restored copies of the data folders, so that fencing tokens"
        + " and ids are not reused. It also ends ZooKeeper's sessions. 'backup restore' does this automatically.")
public final class RestoredCommand implements Callable<Integer> {
  /** An imported tree may be ahead of the clock. */
  private static final long LEAST_ZXID_JUMP = 1_000_000_000;

  @Mixin
  private AdminRequests cluster;

  @Option(names = "--without-tree", description = "skip ZooKeeper's tree, which then keeps its sessions and reuses zxids")
  private boolean skipsTree;

  @Option(names = "--without-files", description = "skip the file store, which then reuses the ids of versions and uploads")
  private boolean skipsFiles;

  @Override
  public Integer call() throws IOException {
    List<String> groups = cluster.send(Request.get(path("registry"))).path("groups").valueStream().map(JsonNode::asString).toList();
    boolean raisesTree = groups.contains(TreeClient.GROUP) && !skipsTree;
    boolean raisesFiles = groups.contains(NamespaceClient.GROUP) && !skipsFiles;
    if (raisesTree || raisesFiles) {
      throwUnlessLevelSuffices();
    }
    if (raisesTree) {
      raiseZxid();
    }
    if (raisesFiles) {
      raisePart(FilePart.NAME);
    }
    raisePart("registers");
    raiseRevisionOfEtcd();
    JsonNode raised = cluster.begin(Request.json("POST", path("cluster", "restored"), Map.of()));
    cluster.print(raised, "All groups continue at revision %s. Clients may connect again.".formatted(raised.path("revision")));
    return 0;
  }

  private void throwUnlessLevelSuffices() throws IOException {
    int needed = TreeCommand.RaiseZxid.LEVEL;
    if (cluster.send(Request.get(path("cluster", "upgrade"))).path("level").asInt(needed) < needed) {
      throw new CommandFailedException(("Below level %d, ZooKeeper's tree and the file store would reuse their zxids and version ids. Run "
          + "'flotilla upgrade finish' first, or accept that with --without-tree and --without-files. Nothing was changed").formatted(needed));
    }
  }

  private void raiseZxid() throws IOException {
    long present = cluster.send(Request.get(path("zookeeper", "import"))).required("zxid").asLong();
    long next = Math.max(present + LEAST_ZXID_JUMP, ShardAdmin.unusedRevision(Instant.now()));
    cluster.begin(Request.json("POST", path("zookeeper", "restored"), Map.of("zxid", next)));
    cluster.sayProgress("ZooKeeper's sessions have ended, and its tree continues at zxid 0x%x.".formatted(next));
  }

  private void raisePart(String name) throws IOException {
    Endpoints.ok(cluster.ask(Request.of("POST", path("restore", "raise") + "?name=" + name)));
  }

  private void raiseRevisionOfEtcd() throws IOException {
    Endpoints.Answer answer = cluster.ask(Request.of("POST", path("etcd", "restored")));
    if (answer.status() != HttpURLConnection.HTTP_NOT_FOUND) {
      cluster.sayProgress("etcd's keys continue at revision %s.".formatted(Endpoints.ok(answer).path("revision")));
    }
  }
}
