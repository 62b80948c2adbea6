package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests the commands. All tests share one cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
@Tag("tools")
class CommandLineTest {
  private static final String SETTING = "flotilla.raft.max-append-entries=4095";

  /** Exit status of a process that was ended by SIGTERM. */
  private static final int TERMINATED = 128 + 15;

  private Path folder;
  private LocalCluster cluster;

  @BeforeAll
  void start(@TempDir Path temporary) {
    folder = temporary;
    cluster = LocalCluster.start(folder.resolve("cluster"), 3, SETTING, LocalCluster.PATIENT);
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private Cli.Result run(String... arguments) throws IOException, InterruptedException {
    return Cli.run(folder, arguments);
  }

  private Cli.Result kv(String... arguments) throws IOException, InterruptedException {
    Stream<String> options = Stream.of("--endpoint", cluster.url("n2").toString(), "--timeout", "60");
    return run(Stream.of(Stream.of("kv"), Stream.of(arguments), options).flatMap(part -> part).toArray(String[]::new));
  }

  @Test
  void valuesCanBeWrittenReadAndDeleted() throws IOException, InterruptedException {
    assertThat(kv("put", "greeting", "hello").status()).isZero();
    assertThat(kv("append", "greeting", ", world").status()).isZero();
    assertThat(kv("get", "greeting").out().strip()).isEqualTo("hello, world");
    assertThat(kv("scan", "--prefix", "greet").out()).contains("greeting");
    assertThat(kv("delete", "greeting").status()).isZero();
    assertThat(kv("get", "greeting").status()).isEqualTo(1);
  }

  @Test
  void statusPrintsNodesAndGroups() {
    List<String> expected = List.of("n1", "n2", "n3", "g1", "meta", cluster.url("n3").toString());

    Cli.until(status -> status.status() == 0 && expected.stream().allMatch(status.out()::contains),
        folder, "status", "--data", cluster.folder().toString());
  }

  @Test
  void upRestartsOnlyDeadNodesWithTheirSettings() throws IOException, InterruptedException {
    Map<String, Long> before = pids();
    cluster.kill("n2");
    cluster.up(3);
    Map<String, Long> after = pids();
    assertThat(after.get("n2")).isNotEqualTo(before.get("n2"));
    assertThat(after).containsEntry("n1", before.get("n1")).containsEntry("n3", before.get("n3"));
    assertThat(cluster.commandLine("n2")).contains("-Xmx256m");
    assertThat(cluster.configOf("n2").getInt("flotilla.raft.max-append-entries")).isEqualTo(4095);
  }

  private Map<String, Long> pids() throws IOException {
    Map<String, Long> pids = new HashMap<>();
    for (JsonNode node : new ObjectMapper().readTree(cluster.folder().resolve("nodes.json").toFile())) {
      pids.put(node.path("id").asString(), node.path("pid").asLong());
    }
    return pids;
  }

  @Test
  void aPortInUseIsReported() throws IOException, InterruptedException {
    int port = LocalCluster.freePorts(3);
    try (ServerSocket _ = new ServerSocket(port + 1, 1, InetAddress.getLoopbackAddress())) {
      Cli.Result result = run("up", "--detach", "--data", folder.resolve("elsewhere").toString(), "--http-port", Integer.toString(port));
      assertThat(result.status()).isEqualTo(1);
      assertThat(result.err()).contains(Integer.toString(port + 1));
      assertThat(folder.resolve("elsewhere").resolve("nodes.json")).doesNotExist();
    }
  }

  /** Stops {@code up} as Ctrl-C does. The nodes themselves do not receive the signal. */
  @Test
  void upStopsItsNodesWhenItIsTerminated() throws IOException, InterruptedException {
    Path data = folder.resolve("started");
    Path output = folder.resolve("started.out");
    Process up = Cli.start(folder, output, "up", "--nodes", "1", "--data", data.toString(),
        "--http-port", Integer.toString(LocalCluster.freePorts(1)));
    Await.until("'up' has started its node", () -> Files.readString(output).contains("Ctrl-C stops all nodes."));
    up.toHandle().destroy();
    assertThat(up.waitFor()).isEqualTo(TERMINATED);
    assertThat(output).content().contains("n1 stopped").doesNotContain("n1 exited");
    assertThat(data.resolve("nodes.json")).doesNotExist();
  }

  @Test
  void wrongUsageHasItsOwnStatus() throws IOException, InterruptedException {
    assertThat(run("up", "--nodes", "many").status()).isEqualTo(2);
  }

  /** Runs last, because the other tests are faster on nodes that have warmed up. */
  @Test
  @Order(Integer.MAX_VALUE)
  void downStopsAllNodesAndKeepsTheirData() throws IOException, InterruptedException {
    assertThat(kv("put", "kept", "yes").status()).isZero();
    assertThat(run("down", "--data", cluster.folder().toString()).status()).isZero();
    Await.until("all processes of the nodes have ended", () -> cluster.aliveIds().isEmpty());
    assertThat(cluster.folder().resolve("nodes.json")).doesNotExist();
    cluster.up(3);
    assertThat(kv("get", "kept").out().strip()).isEqualTo("yes");
  }

  @Test
  void benchMeasuresTheRunningCluster() throws IOException, InterruptedException {
    for (String client : new String[] {"http", "java"}) {
      Cli.Result result = run("bench", "--data", cluster.folder().toString(), "--client", client, "--connections", "4", "--read-share", "0.5",
          "--keys", "20", "--warmup", "0ms", "--duration", "3s", "--timeout", "60s", "--json");
      assertThat(result.status()).as(result.err()).isZero();
      JsonNode line = new ObjectMapper().readTree(result.out());
      assertThat(line.path("reads").path("operations").asLong()).isPositive();
      assertThat(line.path("writes").path("operations").asLong()).isPositive();
      assertThat(line.path("errors")).isEmpty();
    }
  }
}
