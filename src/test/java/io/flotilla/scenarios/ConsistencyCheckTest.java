package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.EqualReplicas;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.etcd.EtcdCluster;
import io.flotilla.scenarios.etcd.JsonClient;
import io.flotilla.scenarios.files.FilesCluster;
import io.flotilla.scenarios.zookeeper.ZooKeeperCluster;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** What an operator sees of the consistency check, on three real nodes with all services. */
@Tag("slow")
@Tag("cluster")
class ConsistencyCheckTest {
  private static final List<String> GROUPS = List.of("files_1", "flotilla-etcd_1", "g1", "meta", "zk_1");

  @TempDir
  private Path folder;
  private final int zooKeeperPort = LocalCluster.freePorts(5);
  private final int etcdPort = LocalCluster.freePorts(5);
  private LocalCluster nodes;

  @Test
  void equalReplicasPassButAnUnknownGroupAndADeadNodeDoNot() throws Exception {
    try (FilesCluster files = FilesCluster.start(folder.resolve(".flotilla"), 3, "--zookeeper-port=" + zooKeeperPort,
        "--etcd-port=" + etcdPort, EtcdCluster.PATIENT, LocalCluster.PATIENT, "flotilla.files.request-timeout=50 s")) {
      nodes = files.nodes();
      writeToEachService(files);
      EqualReplicas.assertAt(nodes, "n2");
      awaitCommand("check", 0, GROUPS.stream().map(group -> group + ": n1, n2, n3 are equal at index").toList());
      awaitOutcomeOfG1("equal");
      awaitCommand("check g9", 1, List.of("group g9 does not exist"));

      nodes.kill("n3");
      awaitCommand("check g1", 1, List.of("g1: the check has failed: n3 does not answer."));
      awaitOutcomeOfG1("failed");
      nodes.restart("n3");
      nodes.awaitReady(nodes.ids());
      awaitCommand("status", 0, List.of("The last check of g1 has failed: n3 does not answer."));

      EqualReplicas.assertAt(nodes, "n3");
      assertThat(nodes.expect(200, "GET", "/v1/checks", "").findValuesAsString("group")).isEqualTo(GROUPS);
    }
  }

  private void writeToEachService(FilesCluster files) {
    nodes.complete("n1", "PUT", "/v1/kv/key", "value");
    try (S3Client s3 = files.client("n1"); JsonClient etcd = new JsonClient(new EtcdCluster(nodes, etcdPort).url("n1"))) {
      s3.createBucket(request -> request.bucket("bucket"));
      s3.putObject(request -> request.bucket("bucket").key("key"), RequestBody.fromString("value"));
      Await.until("etcd's key is written", () -> etcd.put("key", "value"));
    }
    Await.until("the znode is written", () -> {
      ZooKeeper session = ZooKeeperCluster.connect(new ZooKeeperCluster(nodes, zooKeeperPort).address("n1"), _ -> { });
      try {
        return !session.create("/key", new byte[1], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL).isEmpty();
      } finally {
        session.close();
      }
    });
  }

  private void awaitCommand(String line, int status, List<String> texts) {
    Cli.until(result -> result.status() == status && texts.stream().allMatch((result.out() + result.err())::contains), folder,
        line.split(" ", -1));
  }

  /** Checks again, because a verdict is not stored during an election in {@code meta}. */
  private void awaitOutcomeOfG1(String outcome) {
    Await.until("the verdict is stored", () -> {
      boolean isStored = nodes.get("n1", "/v1/checks").body().contains("\"group\":\"g1\",\"outcome\":\"" + outcome);
      if (!isStored) {
        Cli.run(folder, "check", "g1");
      }
      return isStored;
    });
    Await.until("the metric has the outcome", () ->
        nodes.get("n1", "/metrics").body().contains("flotilla_check_last_timestamp_seconds{group=\"g1\",outcome=\"" + outcome));
  }
}
