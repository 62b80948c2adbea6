package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.EqualReplicas;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Converts a cluster that c516f53 has written, starts it, and compares its answers with those of c516f53. */
@Tag("slow")
@Tag("release")
class ConversionTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Path GOLDEN = Path.of("cli/src/test/resources/golden/cluster-format-1.zip");

  @TempDir
  private Path root;

  @Test
  void aConvertedClusterHasEveryKeyAndContinuesItsRevisions() throws IOException, InterruptedException {
    unpack();
    Path folder = root.resolve("cluster");
    useFreeRemotingPorts(folder.resolve("cluster.json"));
    JsonNode recorded = JSON.readTree(root.resolve("answers-n1-n3.json").toFile());

    Cli.Result upgrade = Cli.run(root, "upgrade", "--data", folder.toString());
    assertThat(upgrade.status()).as(upgrade.err()).isZero();

    try (LocalCluster cluster = LocalCluster.start(folder, 3)) {
      assertThat(cluster.configOf("n1").getString("flotilla.kv.max-value-size")).isEqualTo("64KiB");
      assertThat(items(cluster)).containsExactlyElementsOf(recorded.required("items"));
      cluster.awaitCaughtUp("solo", "n2");

      cluster.kill("n1");
      long revision = cluster.expect(200, "PUT", "/v1/kv/zzz", "1").required("revision").asLong();
      assertThat(revision).isGreaterThanOrEqualTo(recorded.required("nextRevision").asLong());

      cluster.kill(List.of("n2", "n3"));
      cluster.up(3);
      List<JsonNode> items = items(cluster);
      assertThat(items).containsAll(recorded.required("items")).hasSize(recorded.required("items").size() + 1);

      cluster.complete("n1", "POST", "/v1/cluster/upgrade", "");
      EqualReplicas.assertAt(cluster, "n1");
      assertThat(items(cluster)).isEqualTo(items);

      cluster.kill(List.of("n1", "n2", "n3"));
      cluster.up(3);
      assertThat(items(cluster)).isEqualTo(items);
    }
  }

  /** A page ends where the keys of another group begin. */
  private static List<JsonNode> items(LocalCluster cluster) throws IOException {
    Stream.Builder<JsonNode> items = Stream.builder();
    String cursor = "";
    do {
      JsonNode page = cluster.expect(200, "GET", "/v1/kv?cursor=" + cursor, "");
      page.required("items").forEach(item -> items.add(((ObjectNode) item).retain("key", "value", "version", "revision")));
      cursor = page.path("cursor").asString("");
    } while (!cursor.isEmpty());
    return items.build().toList();
  }

  /** The recorded ports are in the range of outgoing connections, so another test could take one of them. */
  private static void useFreeRemotingPorts(Path planFile) throws IOException {
    JsonNode plan = JSON.readTree(planFile.toFile());
    int port = LocalCluster.freePorts(3);
    for (JsonNode node : plan.required("nodes")) {
      ((ObjectNode) node).put("remotingPort", port++);
    }
    JSON.writeValue(planFile.toFile(), plan);
  }

  private void unpack() throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(GOLDEN); Stream<Path> files = Files.walk(zip.getPath(""))) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, root.resolve(file.toString()));
      }
    }
  }
}
