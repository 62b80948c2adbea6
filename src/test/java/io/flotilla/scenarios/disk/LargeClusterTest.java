package io.flotilla.scenarios.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.EqualReplicas;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The limits are so small that the nodes spill all the time, and hold five times the state that they may have in memory. */
@Tag("slow")
@Tag("store")
class LargeClusterTest {
  private static final String SETTINGS = """
      flotilla.cluster { groups = 2, balance = off }
      flotilla.kv { records-in-memory = 1 MiB, history-size = 0 }
      flotilla.raft { max-state-size = 8 MiB, retain-log-size = 0, log-cache-size = 0 }
      """;
  private static final Numbered VALUES = new Numbered(40_000);
  private static final int KEYS_PER_STEP = 200;

  @TempDir
  private Path folder;
  private List<NodeProcess> nodes = List.of();
  private String config;
  private int keys;

  @AfterEach
  void killNodes() {
    nodes.forEach(NodeProcess::close);
  }

  @Test
  void everyValueSurvivesKillsADamagedDiskAndAMove() throws IOException, InterruptedException {
    int port = LocalCluster.freePorts(6);
    nodes = IntStream.range(0, 3).mapToObj(i -> new NodeProcess(folder, "n" + (i + 1), port + 2 * i)).toList();
    config = SETTINGS + NodeProcess.listed("initial-nodes", nodes);
    for (NodeProcess node : nodes) {
      node.start(node.id(), config);
    }
    NodeProcess n1 = nodes.getFirst();
    Cli.until(result -> result.status() == 0, folder, "upgrade", "finish", "--endpoint", n1.url(), "--data", n1.data());

    for (int i = 0; i < nodes.size(); i++) {
      killDuringWrites(nodes.get(i), nodes.get((i + 1) % nodes.size()));
    }
    assertThat(n1.json("GET", "/v1/shards", "").path("shards").path(0).path("keys").asInt()).isBetween(keys * 3 / 4, keys * 3 / 2);
    loseWriteAheadLog(nodes.getLast());
    damageSnapshots(nodes.getLast());
    replaceDisk(nodes.getLast());
    n1.expect("POST", "/v1/shards/s1/split", "{\"at\":\"%s\"}".formatted(Numbered.key(keys / 2)));
    CompletableFuture<Void> writes = writeMore(n1);
    n1.expect("POST", "/v1/shards/s1/move", "{\"group\":\"g2\"}");
    writes.join();

    for (NodeProcess node : nodes) {
      VALUES.check(node, 0, keys);
      Await.until(node.id() + " has one snapshot and one database for each group", () ->
          countFolders(node, "snapshots") == 2 && countFolders(node, "work") == 2);
    }
    EqualReplicas.assertAt(n1);
  }

  private void killDuringWrites(NodeProcess victim, NodeProcess asked) throws IOException {
    int snapshots = countSnapshots(victim);
    CompletableFuture<Void> writes = writeMore(asked);
    Await.until(victim.id() + " is spilling", () -> countSnapshots(victim) > snapshots + 1 || writes.isDone());
    victim.kill();
    writes.join();
    victim.start(victim.id(), config);
    victim.awaitReady();
  }

  /** The refusal changes nothing, so the node can start again once the files are back. */
  private void loseWriteAheadLog(NodeProcess node) throws IOException {
    node.kill();
    List<Path> logs = filesOf(node, "rocksdb/[0-9]+\\.log");
    for (Path log : logs) {
      Files.move(log, folder.resolve(log.getFileName()));
    }
    node.start(node.id(), config);
    assertThat(node.awaitExit()).isOne();
    assertThat(node.log()).containsAnyOf(logs.stream().map(log -> log.getFileName() + " is missing").toArray(String[]::new));
    for (Path log : logs) {
      Files.move(folder.resolve(log.getFileName()), log);
    }
  }

  private void damageSnapshots(NodeProcess node) throws IOException {
    for (Path manifest : filesOf(node, "rocksdb/records/snapshots/.*/MANIFEST-.*")) {
      byte[] bytes = Files.readAllBytes(manifest);
      Files.write(manifest, Arrays.copyOf(bytes, bytes.length - 1));
    }
    node.start(node.id(), config);
    node.awaitRefusal("MANIFEST-", "is damaged");
  }

  private List<Path> filesOf(NodeProcess node, String pattern) throws IOException {
    Path data = folder.resolve(node.id());
    try (Stream<Path> files = Files.walk(data)) {
      return files.filter(file -> data.relativize(file).toString().matches(pattern)).toList();
    }
  }

  private void replaceDisk(NodeProcess node) throws IOException {
    node.kill();
    Files.move(folder.resolve(node.id()), folder.resolve("lost"));
    node.start(node.id(), config);
    node.awaitRefusal("flotilla nodes repair");
    CompletableFuture<Void> writes = writeMore(nodes.getFirst());
    Cli.until(result -> result.status() == 0, folder, "nodes", "repair", node.id(), "--endpoint", nodes.getFirst().url());
    writes.join();
    assertThat(node.log()).contains("installed its leader's snapshot");
  }

  private CompletableFuture<Void> writeMore(NodeProcess node) {
    int first = keys;
    keys += KEYS_PER_STEP;
    return CompletableFuture.runAsync(() -> VALUES.write(node, first, first + KEYS_PER_STEP), Thread.ofPlatform()::start);
  }

  private static int countSnapshots(NodeProcess node) throws IOException {
    return node.log().split("saved a snapshot", -1).length;
  }

  private long countFolders(NodeProcess node, String name) throws IOException {
    try (Stream<Path> folders = Files.list(folder.resolve(node.id()).resolve("rocksdb/records").resolve(name))) {
      return folders.count();
    }
  }
}
