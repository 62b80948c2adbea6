package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.backup.BackupReader;
import io.flotilla.kv.SavedKey;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.EqualReplicas;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.NodeProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** An operator's tools on a node whose records are on disk: its sizes, a salvage of its folder, and a restore. */
@Tag("slow")
@Tag("store")
class SpilledFolderTest {
  private static final int KEYS = 60;
  /** The values are three times as large as the node's memory for state. */
  private static final int VALUE_BYTES = 100_000;
  private static final String SMALL_MEMORY = """
      flotilla { cluster.groups = 1, raft.max-state-size = 2 MiB, kv.history-size = 0 }
      """;

  @TempDir
  private Path folder;
  private NodeProcess node;
  private final Map<String, String> written = new TreeMap<>();

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void aSpilledFolderIsSalvagedAndRestoredAndADamagedOneIsNamed() throws Exception {
    node = new NodeProcess(folder, "n1", LocalCluster.freePorts(2));
    startRaised("intact");
    fill();
    checkSizes();
    node.kill();

    List<Path> damagedFiles = copyWithDamage("intact", "damaged");
    Map<Path, String> before = filesOf("intact", "damaged");
    checkSalvage(damagedFiles);
    assertThat(filesOf("intact", "damaged")).isEqualTo(before);

    startRaised("restored");
    Await.until("the planner knows the room on disk", () ->
        node.json("GET", "/v1/nodes/n1", "").path("freeBytes").asLong() > 2L * KEYS * VALUE_BYTES);
    run("backup", "restore", "rescued.gz", "--endpoint", node.url(), "--data", node.data());
    run("backup", "create", "again.gz", "--endpoint", node.url(), "--data", node.data());
    assertThat(valuesOf("again.gz")).isEqualTo(written);
    EqualReplicas.assertAt(node);
    node.kill();

    node.start("damaged", config());
    Await.until("/readyz names the file and the repair", () -> {
      node.send("GET", "/v1/kv?values=none", "");
      return node.send("GET", "/readyz", "").body().matches(".*is damaged.*\\.sst.*flotilla nodes repair n1.*");
    });
  }

  private void startRaised(String data) throws IOException {
    node.start(data, config());
    Await.until("the cluster has raised itself", () -> node.json("GET", "/v1/cluster/upgrade", "").path("finished").asBoolean());
  }

  private String config() {
    return SMALL_MEMORY + NodeProcess.listed("initial-nodes", List.of(node));
  }

  /** The last two writes are usually only in the log, and hide records on disk. */
  private void fill() {
    Random random = new Random(1);
    for (int i = 0; i < KEYS; i++) {
      byte[] bytes = new byte[VALUE_BYTES * 3 / 4];
      random.nextBytes(bytes);
      put("key" + i, Base64.getEncoder().encodeToString(bytes));
    }
    put("key0", "replaced");
    node.expect("DELETE", "/v1/kv/key1", "");
    written.remove("key1");
  }

  private void put(String key, String value) {
    node.expect("PUT", "/v1/kv/" + key, value);
    written.put(key, value);
  }

  private void checkSizes() throws IOException, InterruptedException {
    JsonNode replica = node.json("GET", "/v1/groups/g1", "").path("replicas").path(0);
    assertThat(replica.path("diskBytes").asLong()).isGreaterThan(KEYS * VALUE_BYTES / 2);
    assertThat(replica.path("memoryBytes").asLong()).isBetween(1L, 3L << 20);
    assertThat(node.expect("GET", "/metrics", "")).containsPattern("flotilla_raft_state_disk_bytes\\{group=\"g1\"} [1-9]");
    assertThat(run("groups", "--endpoint", node.url()).out()).containsPattern("MEMORY +DISK")
        .containsPattern("(?m)^g1 .* MiB$").containsPattern("(?m)^meta .* 0 B$");
  }

  private void checkSalvage(List<Path> damagedFiles) throws IOException, InterruptedException {
    Cli.Result refused = Cli.run(folder, "backup", "salvage", "rescued.gz", "damaged");
    assertThat(refused.status()).isEqualTo(1);
    assertThat(refused.err()).contains("The replica of g1 in damaged cannot be read", "--accept-loss")
        .containsAnyOf(damagedFiles.stream().map(file -> file.getFileName().toString()).toArray(String[]::new))
        .doesNotContain("Exception", "IOError");

    assertThat(run("backup", "salvage", "rescued.gz", "damaged", "intact").out())
        .contains("g1: %d keys from intact".formatted(written.size()));
    assertThat(valuesOf("rescued.gz")).isEqualTo(written);
  }

  /** Flips a bit in the middle of each table file of the snapshots. Opening such a file does not read that part. */
  private List<Path> copyWithDamage(String from, String to) throws IOException {
    for (Path file : walk(from)) {
      Files.copy(file, folder.resolve(to).resolve(folder.resolve(from).relativize(file)));
    }
    List<Path> tables = walk(to + "/rocksdb/records/snapshots").stream().filter(file -> file.toString().endsWith(".sst")).toList();
    for (Path table : tables) {
      byte[] content = Files.readAllBytes(table);
      content[content.length / 2] ^= 1;
      Files.write(table, content);
    }
    return tables;
  }

  /** The time of a folder also shows a file that was created and deleted again. */
  private Map<Path, String> filesOf(String... names) throws IOException {
    Map<Path, String> states = new TreeMap<>();
    for (String name : names) {
      for (Path file : walk(name)) {
        int content = Files.isDirectory(file) ? 0 : Arrays.hashCode(Files.readAllBytes(file));
        states.put(file, Files.getLastModifiedTime(file) + " " + content);
      }
    }
    return states;
  }

  private List<Path> walk(String name) throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve(name))) {
      return files.toList();
    }
  }

  private Map<String, String> valuesOf(String backup) throws IOException {
    Map<String, String> values = new TreeMap<>();
    try (BackupReader reader = BackupReader.open(Files.newInputStream(folder.resolve(backup)))) {
      for (Optional<SavedKey> next = reader.next(); next.isPresent(); next = reader.next()) {
        values.put(next.get().key().toString(), new String(next.get().value(), StandardCharsets.UTF_8));
      }
    }
    return values;
  }

  private Cli.Result run(String... arguments) throws IOException, InterruptedException {
    Cli.Result result = Cli.run(folder, arguments);
    assertThat(result.status()).as(result.err()).isZero();
    return result;
  }
}
