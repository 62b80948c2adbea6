package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.backup.BackupReader;
import io.flotilla.kv.SavedKey;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.NodeProcess;
import io.flotilla.scenarios.cluster.Release;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes are killed, and only the folder of one is left. */
@Tag("slow")
class SalvageTest {
  private static final int KEYS_PER_PREFIX = 20;

  @TempDir
  private Path folder;
  private List<NodeProcess> nodes;
  private String config;

  @BeforeEach
  void planThreeNodes() {
    int port = LocalCluster.freePorts(6);
    nodes = IntStream.range(0, 3).mapToObj(i -> new NodeProcess(folder, "n" + (i + 1), port + 2 * i)).toList();
    config = "flotilla { cluster { groups = 2, balance = off }, kv.shards = 1, raft.snapshot-after-entries = 15 }\n"
        + NodeProcess.listed("initial-nodes", nodes);
  }

  @AfterEach
  void stop() {
    nodes.forEach(NodeProcess::close);
  }

  @Test
  @Tag("tools")
  void oneFolderOfThreeIsRestoredBesideTheOldNodes() throws Exception {
    for (NodeProcess node : nodes) {
      node.start(node.id(), config);
    }
    Await.until("the cluster has raised itself", this::isRaised);
    Map<String, String> written = fill();
    Cli.Result refused = Cli.run(folder, "backup", "salvage", "rescued.gz", "n1");
    assertThat(refused.status()).isEqualTo(1);
    assertThat(refused.err()).contains("stop its node first");

    killAndSalvage(written);

    // The new cluster is one node at the address of n1. The old n2 and n3 come back, and send to that address.
    first().start("new", "flotilla.cluster.groups = 1\n" + NodeProcess.listed("initial-nodes", List.of(first())));
    Await.until("the new cluster has raised itself", this::isRaised);
    for (NodeProcess old : nodes.subList(1, 3)) {
      old.start(old.id(), config);
    }
    nodes.subList(1, 3).forEach(NodeProcess::awaitReady);
    nodes.getLast().expect("PUT", "/v1/kv/a1", "in the old cluster");
    Cli.Result restored = Cli.run(folder, "backup", "restore", "rescued.gz", "--endpoint", first().url(), "--data", first().data());
    assertThat(restored.status()).as(restored.err()).isZero();
    written.forEach((key, value) -> assertThat(first().expect("GET", "/v1/kv/" + key, "")).isEqualTo(value));
    assertThat(first().json("GET", "/v1/cluster", "").path("nodes")).hasSize(1);
  }

  @Test
  @Tag("release")
  void oneFolderOfTheFirstReleaseHasAllKeys() throws Exception {
    Release release = Release.ofLevel(1);
    for (NodeProcess node : nodes) {
      node.start(release, node.id(), config);
    }
    killAndSalvage(fill());
  }

  /** Writes keys in two groups, some of them before their shard moves. Returns once n1 has them all. */
  private Map<String, String> fill() throws IOException {
    nodes.forEach(NodeProcess::awaitReady);
    Map<String, String> written = new TreeMap<>();
    for (int i = 0; i < KEYS_PER_PREFIX; i++) {
      written.putAll(Map.of("a" + i, "value " + i, "z" + i, "moved " + i));
    }
    written.forEach((key, value) -> first().expect("PUT", "/v1/kv/" + key, value));
    first().expect("POST", "/v1/shards/s1/split", "{\"at\":\"m\"}");
    String shard = Await.value("n1 knows the new shard", () ->
        Optional.of(first().json("GET", "/v1/shards?key=m", "").findValuesAsString("id").getFirst())
            .filter(id -> !id.equals("s1")));
    first().expect("POST", "/v1/shards/" + shard + "/move", "{\"group\":\"g2\"}");
    nodes.getLast().kill(); // So n1 must have both logs on its disk before the transaction is acknowledged.
    first().expect("POST", "/v1/batch", """
        {"ops": [{"op": "put", "key": "a0", "value": "Ym90aA=="}, {"op": "put", "key": "z0", "value": "Ym90aA=="}]}""");
    written.putAll(Map.of("a0", "both", "z0", "both"));
    return written;
  }

  private void killAndSalvage(Map<String, String> written) throws IOException, InterruptedException {
    nodes.forEach(NodeProcess::kill);
    Cli.Result result = Cli.run(folder, "backup", "salvage", "rescued.gz", "n1");

    assertThat(result.status()).as(result.err()).isZero();
    assertThat(result.out())
        .contains("g1: 20 keys from n1", "g2: 20 keys from n1", "without a majority may lack their last writes");
    Map<String, String> saved = new TreeMap<>();
    try (BackupReader reader = BackupReader.open(Files.newInputStream(folder.resolve("rescued.gz")))) {
      for (Optional<SavedKey> next = reader.next(); next.isPresent(); next = reader.next()) {
        saved.put(next.get().key().toString(), new String(next.get().value(), StandardCharsets.UTF_8));
      }
    }
    assertThat(saved).isEqualTo(written);
  }

  private boolean isRaised() throws IOException {
    return first().json("GET", "/v1/cluster/upgrade", "").path("finished").asBoolean();
  }

  private NodeProcess first() {
    return nodes.getFirst();
  }
}
