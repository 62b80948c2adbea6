package io.flotilla.scenarios.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.Installation;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the samples with the unpacked archive. */
@Tag("slow")
@Tag("tools")
class DeploymentTest {
  private static final String FLOTILLA = "/opt/flotilla/bin/flotilla";
  private static final double MIB = 1 << 20;

  private static Path folder;
  private static Installation installation;

  @BeforeAll
  static void unpack(@TempDir Path temporary) throws Exception {
    folder = temporary;
    installation = Installation.unpack(folder);
  }

  /** The program reports an unknown setting, but still exits with 0. */
  @Test
  void systemdAcceptsTheUnit() throws Exception {
    Path work = installation.newWorkingFolder();
    boolean isRequired = System.getenv().getOrDefault("FLOTILLA_REQUIRE_LINTERS", "").contains("systemd-analyze");
    assumeTrue(isRequired || installation.run(work, "hash systemd-analyze").status() == 0, "needs systemd-analyze");
    String[] units = {"flotilla.service", "flotilla-backup.service", "flotilla-backup.timer"};
    for (String name : units) {
      String unit = Files.readString(installation.home().resolve("deploy").resolve(name));
      Files.writeString(work.resolve(name),
          unit.replaceAll("/opt/flotilla(/bin/\\S*)", "\"%s$1\"".formatted(installation.home())));
    }

    Cli.Result result = installation.run(work, "systemd-analyze verify ./" + String.join(" ./", units));

    assertThat(result.status()).as(result.err()).isZero();
    assertThat(result.err()).doesNotContain(units);
  }

  @Test
  void theScriptForKubernetesIsExecutable() {
    assertThat(installation.home().resolve("deploy/update-pods")).isExecutable();
  }

  /** The option MaxRAM stands for the container's memory limit. */
  @Test
  void theImageRunsANodeWithoutAFileAndWithHalfOfItsMemoryAsHeap() throws Exception {
    Image image = Image.read();
    assertThat(image.argumentsOf("COPY")).filteredOn(copy -> !copy.startsWith("--from="))
        .allSatisfy(copy -> assertThat(installation.home().resolve(copy.split(" ", -1)[0])).exists());
    Map<String, String> variables = Map.of("FLOTILLA_INSECURE", "on", "FLOTILLA_NODE_ID", "n1",
        "FLOTILLA_CLUSTER_INITIAL_NODES", "n1=127.0.0.1:7355", "FLOTILLA_LOG_FORMAT", "json", "FLOTILLA_PASWORD", "swordfish");
    List<String> healthCheck = Compose.read().texts("/n1/healthcheck/test").stream().skip(1).toList();
    Container.Place place =
        new Container.Place(installation, installation.newWorkingFolder(), folder, "127.0.0.1", LocalCluster.freePorts(4));

    try (Container node = new Container(place, variables, "-XX:MaxRAM=1400m", image.wordsOf("CMD"))) {
      Await.until("the health check of Compose passes", () -> node.exec(healthCheck).status() == 0);

      assertThat(node.exec(List.of(FLOTILLA, "kv", "put", "greeting", "hello")).status()).isZero();
      assertThat(maxHeapOf(node) / MIB).isBetween(600.0, 704.0);
      assertThat(node.stop()).isEqualTo(143);
      assertThat(node.exec(healthCheck).status()).isNotZero();
      assertThat(messagesOf(node)).anyMatch(text -> text.startsWith("The variable FLOTILLA_PASWORD has no effect"))
          .noneMatch(text -> text.contains("swordfish"));
    }
  }

  @Test
  void thePodsFoundAClusterAndOneReturnsWithAnotherAddress() throws Exception {
    try (Pods pods = new Pods(installation, folder)) {
      List<Container> first = pods.startAll();
      first.forEach(pods::awaitAlive);
      for (Container pod : first) {
        assertThat(pods.isReady(pod)).as("before the names resolve").isFalse();
      }
      pods.publishNames();
      first.forEach(pods::awaitReady);
      pods.expect(first.get(0), "PUT", "/v1/kv/key", "before");

      Container moved = pods.move(1, "127.0.0.14");
      pods.awaitReady(moved);
      assertThat(countWords(pods, moved)).containsExactlyInAnyOrder("one\t6", "two\t12");
      assertThat(first.get(0).stop()).isEqualTo(143);

      assertThat(pods.expect(moved, "GET", "/v1/kv/key", "")).isEqualTo("before");
      pods.expect(first.get(2), "PUT", "/v1/kv/key", "after");
      assertThat(pods.expect(moved, "GET", "/v1/cluster", "")).contains("https://flotilla-1.flotilla.shop.svc:");
      assertThat(messagesOf(first.get(0))).noneMatch(text -> text.startsWith("The variable"));
    }
  }

  /** Each node has one slot, so the reduce tasks fetch map output by the advertised names. */
  private static List<String> countWords(Pods pods, Container pod) throws IOException, InterruptedException {
    Path work = installation.newWorkingFolder();
    for (int number = 0; number < 6; number++) {
      Files.writeString(work.resolve(number + ".txt"), "one two two\n");
    }
    pods.expect(pod, "POST", "/v1/mapreduce/jobs",
        "{'job':'wordcount','input':['%s/*.txt'],'output':'%<s/counts','reducers':3}".formatted(work).replace('\'', '"'));
    Await.until("the job has succeeded", () -> pods.expect(pod, "GET", "/v1/mapreduce/jobs", "").contains("\"succeeded\""));
    List<String> counts = new ArrayList<>();
    for (int part = 0; part < 3; part++) {
      counts.addAll(Files.readAllLines(work.resolve("counts/part-r-0000" + part)));
    }
    return counts;
  }

  private static double maxHeapOf(Container node) throws IOException {
    try (var metrics = URI.create(node.local("http://0.0.0.0:8080/metrics")).toURL().openStream()) {
      return new String(metrics.readAllBytes(), StandardCharsets.UTF_8).lines()
          .filter(line -> line.startsWith("flotilla_heap_max_bytes "))
          .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).sum();
    }
  }

  private static Stream<String> messagesOf(Container node) throws IOException {
    return node.events().stream().map(event -> event.required("message")).map(JsonNode::textValue);
  }
}
