package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.codec.Level;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.client.KvClients;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nodes with a wrong folder, a wrong contact or a wrong id, beside a cluster of three that must not lose anything. An
 * earlier cluster had the same addresses. Each test leaves the three nodes running.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("cluster")
class IdentityTest {
  private static final Map<String, String> ALL_UP = Map.of("n1", "up", "n2", "up", "n3", "up");

  private Path folder;
  private NodeProcess n1;
  private NodeProcess n2;
  private NodeProcess n3;
  private String config;
  private String earlierId;
  private String clusterId;

  @BeforeAll
  void foundTwice(@TempDir Path temporary) throws IOException {
    folder = temporary;
    int port = LocalCluster.freePorts(6);
    n1 = new NodeProcess(folder, "n1", port);
    n2 = new NodeProcess(folder, "n2", port + 2);
    n3 = new NodeProcess(folder, "n3", port + 4);
    config = "flotilla.cluster.balance = off\n" + NodeProcess.listed("initial-nodes", three());
    earlierId = found("earlier-");
    three().forEach(NodeProcess::kill);
    clusterId = found("");
    assertThat(clusterId).matches("[0-9a-f]{16}").isNotEqualTo(earlierId);
  }

  private String found(String prefix) throws IOException {
    for (NodeProcess node : three()) {
      node.start(prefix + node.id(), config);
    }
    three().forEach(NodeProcess::awaitReady);
    n1.expect("PUT", "/v1/kv/key", prefix + "value");
    Await.until("n3 has the value", () -> n3.expect("GET", "/v1/kv/key?consistency=stale", "").equals(prefix + "value"));
    Await.until("the new cluster has raised itself", () -> n1.json("GET", "/v1/cluster/upgrade", "").path("finished").asBoolean());
    return idOf(n1);
  }

  @AfterEach
  void theClusterIsWhole() {
    three().forEach(NodeProcess::awaitReady);
    for (NodeProcess node : three()) {
      node.awaitStates(ALL_UP);
      assertThat(node.expect("GET", "/v1/kv/key", "")).isEqualTo("value");
    }
  }

  @AfterAll
  void stop() {
    three().forEach(NodeProcess::close);
  }

  @Test
  void aNodeWithTheFolderOfAnotherClusterCountsForNothing() throws IOException, InterruptedException {
    n3.kill();
    n3.start("earlier-n3", config);

    n3.awaitRefusal(earlierId, clusterId);
    assertThat(n3.send("GET", "/v1/kv/key?consistency=stale", "").statusCode()).isEqualTo(503);
    n1.awaitStates(Map.of("n1", "up", "n2", "up", "n3", "unreachable"));
    n1.awaitReady();
    Await.until("n1 names both clusters", () -> n1.log().contains(earlierId) && n1.log().contains(clusterId));
    assertThat(n1.expect("GET", "/metrics", "")).contains("flotilla_node_reachable{node=\"n3\"} 0.0");
    n2.kill();
    assertThat(n1.send("PUT", "/v1/kv/unsafe", "x").statusCode()).isIn(503, 504);

    n2.start("n2", config); // It must rejoin Pekko Cluster, although another member is unreachable.
    n2.awaitStates(Map.of("n1", "up", "n2", "up", "n3", "unreachable"));
    n3.kill();
    n3.start("n3", config);
  }

  @Test
  void aNodeWithAContactInAnotherClusterKeepsItsData() throws IOException {
    try (NodeProcess alone = new NodeProcess(folder, "n9", LocalCluster.freePorts(2))) {
      String ownConfig = NodeProcess.listed("initial-nodes", List.of(alone));
      alone.start("n9", ownConfig);
      alone.expect("PUT", "/v1/kv/key", "its own");
      String ownId = idOf(alone);
      alone.kill();

      alone.start("n9", ownConfig + NodeProcess.listed("contacts", List.of(n1)));
      alone.awaitRefusal(ownId, clusterId);
      alone.kill();

      alone.start("n9", ownConfig);
      alone.awaitReady();
      assertThat(alone.expect("GET", "/v1/kv/key", "")).isEqualTo("its own");
    }
  }

  @Test
  void aSecondProcessWithTheIdOfARunningNodeIsRefused() throws IOException {
    try (NodeProcess second = new NodeProcess(folder, "n3", LocalCluster.freePorts(2))) {
      second.start("second-n3", NodeProcess.listed("contacts", List.of(n1)));

      second.awaitRefusal("n3 of cluster %s already runs at %s".formatted(clusterId, n3.address()));
      assertThat(n1.json("GET", "/v1/cluster", "").findValuesAsString("http")).contains(n3.url()).doesNotContain(second.url());
    }
  }

  @Test
  void aRemovedNodeIsNotReadyAndLeavesPekkoCluster() throws IOException, InterruptedException {
    try (NodeProcess n4 = new NodeProcess(folder, "n4", LocalCluster.freePorts(2))) {
      n4.start("n4", NodeProcess.listed("contacts", List.of(n1)));
      n1.awaitStates(Map.of("n1", "up", "n2", "up", "n3", "up", "n4", "up"));
      Await.until("n4 has learned the id", () -> idOf(n4).equals(clusterId));
      assertThat(folder.resolve("n4/FORMAT")).content().contains("format=" + (Level.HIGHEST + 1));
      n1.expect("DELETE", "/v1/nodes/n4", "");

      n4.awaitRefusal("n4 was removed from cluster " + clusterId);
      assertThat(n4.send("PUT", "/v1/kv/key", "from n4").statusCode()).isEqualTo(503);
      Await.until("n4 is expelled", () -> (n1.log() + n2.log() + n3.log() + n4.log()).contains(n4.address() + " is not a node"));
    }
  }

  @Test
  void aJavaClientUsesOnlyItsOwnCluster() {
    try (KvClient wrong = clientOf(earlierId); KvClient right = clientOf(clusterId)) {
      Await.until("the right client reads", () -> right.get("key").toCompletableFuture().join() instanceof KvReply.Found);
      assertThat(wrong.put("key", new byte[1]).toCompletableFuture().join()).isInstanceOf(KvReply.Unavailable.class);
    }
  }

  private KvClient clientOf(String id) {
    return KvClients.connect(List.of(n1.address()), ConfigFactory.parseMap(Map.of("flotilla.kv.client.cluster-id", id)));
  }

  private List<NodeProcess> three() {
    return List.of(n1, n2, n3);
  }

  private static String idOf(NodeProcess node) throws IOException {
    return node.json("GET", "/v1/cluster", "").path("id").asString();
  }
}
