package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies of a cluster's data folders start at other addresses, as in a staging environment, while the original runs. */
@Tag("slow")
@Tag("cluster")
class CopiedClusterTest {
  private static final String OWNER = "/v1/kv/owner";

  @TempDir
  private Path folder;

  @Test
  void aCopyRunsAloneAndLeavesTheOriginalUnchanged() throws Exception {
    try (NodeProcess n1 = node("n1"); NodeProcess n2 = node("n2"); NodeProcess copy1 = node("n1"); NodeProcess copy2 = node("n2")) {
      start("shop", n1, n2);
      n1.expect("PUT", OWNER, "shop");
      for (String group : List.of("meta", "g1")) {
        n1.expect("PUT", "/v1/groups/" + group + "/members", "{\"voters\":[\"n1\",\"n2\"]}");
      }
      n2.stop();
      n1.stop();
      copy(folder.resolve("shop"), folder.resolve("staging"));
      start("shop", n1, n2);
      String registry = addressesAt(n1);

      copy1.start("staging/n1", configOf(copy1));
      Await.until("the copy names the step", () -> copy1.send("GET", "/readyz", "").body().contains("no address of n2"));
      assertThat(copy1.send("PUT", OWNER, "staging").statusCode()).isGreaterThan(500);

      copy2.start("staging/n2", configOf(copy1));
      Stream.of(copy1, copy2).forEach(NodeProcess::awaitReady);
      copy2.expect("PUT", OWNER, "staging");
      copy1.awaitStates(Map.of("n1", "up", "n2", "up"));
      assertThat(copy1.expect("GET", OWNER, "")).contains("staging");
      for (NodeProcess original : List.of(n1, n2)) {
        original.awaitReady();
        assertThat(original.expect("GET", OWNER, "")).contains("shop");
        assertThat(addressesAt(original)).isEqualTo(registry);
      }
    }
  }

  private NodeProcess node(String id) {
    return new NodeProcess(folder, id, LocalCluster.freePorts(2));
  }

  private static void start(String data, NodeProcess initial, NodeProcess added) throws IOException {
    initial.start(data + "/n1", configOf(initial));
    added.start(data + "/n2", configOf(initial));
    Stream.of(initial, added).forEach(NodeProcess::awaitReady);
  }

  private static String configOf(NodeProcess initial) {
    return NodeProcess.listed("initial-nodes", List.of(initial)) + "flotilla.cluster.balance = off";
  }

  private static String addressesAt(NodeProcess node) throws IOException {
    return node.json("GET", "/v1/cluster", "").path("nodes").findValuesAsString("address").toString();
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }
}
