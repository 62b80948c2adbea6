package io.flotilla.scenarios.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.EqualReplicas;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.NodeProcess;
import io.flotilla.scenarios.cluster.Release;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Tag("slow")
class OneLargeNodeTest {
  private static final int HEAP_MIB = 256;
  private static final String SMALL_HEAP = "export JAVA_TOOL_OPTIONS=-Xmx%dm".formatted(HEAP_MIB);
  private static final Numbered MEBIBYTES = new Numbered(1 << 20);
  private static final String APPEND = "{\"op\":\"append\",\"key\":\"%s\",\"value\":\"\"}";

  @TempDir
  private Path folder;
  private NodeProcess node;
  private String config;

  @BeforeEach
  void createNode() {
    node = new NodeProcess(folder, "n1", LocalCluster.freePorts(2));
    config = NodeProcess.listed("initial-nodes", List.of(node));
  }

  @AfterEach
  void killNode() {
    node.close();
  }

  @Test
  @Tag("release")
  void aFolderOfLevel1GrowsToFourTimesTheHeap() throws IOException, InterruptedException {
    int oldKeys = 40;
    int keys = 4 * HEAP_MIB;
    config += LocalCluster.PATIENT + "\n";
    node.start(Release.ofLevel(1), "n1", config);
    node.awaitReady();
    MEBIBYTES.write(node, 0, oldKeys);
    node.kill();

    node.startAfter(SMALL_HEAP, "n1", config);
    node.awaitReady();
    Cli.until(result -> result.status() == 0, folder, "upgrade", "finish", "--endpoint", node.url(), "--data", node.data());
    MEBIBYTES.write(node, oldKeys, keys);
    node.kill();
    node.startAfter(SMALL_HEAP, "n1", config);
    node.awaitReady();
    MEBIBYTES.check(node, 0, keys);

    // Each of these values is a copy once it is read. No batch may keep them all.
    HttpResponse<String> appends = node.send("POST", "/v1/batch", batch(APPEND));
    assertThat(appends.statusCode()).as(appends.body()).isEqualTo(413);
    appendToAllAtOnce(HEAP_MIB);
    node.expect("POST", "/v1/batch", batch("{\"op\":\"delete\",\"key\":\"%s\"}"));
    assertThat(node.json("GET", "/v1/kv?values=none&limit=1", "").findValuesAsString("key")).containsExactly(Numbered.key(1_000));
    EqualReplicas.assertAt(node);
  }

  /** The commands are tiny, but each brings a whole value into memory. */
  private void appendToAllAtOnce(int keys) {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      IntStream.range(0, keys).mapToObj(number -> CompletableFuture.runAsync(() -> node.expect("POST", "/v1/batch",
          "{\"ops\":[" + APPEND.formatted(Numbered.key(number)) + "]}"), threads)).toList().forEach(CompletableFuture::join);
    }
  }

  private static String batch(String operation) {
    return IntStream.range(0, 1_000).mapToObj(number -> operation.formatted(Numbered.key(number)))
        .collect(Collectors.joining(",", "{\"ops\":[", "]}"));
  }

  @Test
  @Tag("store")
  void aDamagedTableFileIsNamedAndGivesNoWrongValue() throws IOException, InterruptedException {
    int keys = 3;
    config += "flotilla.kv { records-in-memory = 2 MiB }\n";
    node.start("n1", config);
    MEBIBYTES.write(node, 0, keys);
    Await.until("the records are on disk", () -> {
      MEBIBYTES.write(node, keys, 2 * keys);
      return node.json("GET", "/v1/groups/g1", "").findPath("diskBytes").asLong() > 2L * keys * MEBIBYTES.valueBytes();
    });
    node.stop();
    List<String> names = damageTables();

    node.start("n1", config);
    Await.until("a damaged file is named", () -> {
      for (int number = 0; number < keys; number++) {
        HttpResponse<String> read = node.send("GET", Numbered.path(number) + "?consistency=stale", "");
        assertThat(read.statusCode() >= 500 || read.body().equals(MEBIBYTES.value(number))).as(Numbered.key(number)).isTrue();
        if (read.statusCode() != 200) {
          break;
        }
      }
      String readiness = node.send("GET", "/readyz", "").body();
      String log = node.log();
      return readiness.contains("is damaged") && names.stream().anyMatch(name -> readiness.contains(name) && log.contains(name));
    });
  }

  /** Changes one byte of the first value in each table file. */
  private List<String> damageTables() throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve("n1/rocksdb/records/snapshots"))) {
      List<Path> tables = files.filter(file -> file.toString().endsWith(".sst")).toList();
      for (Path table : tables) {
        try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
          file.seek(1_000);
          file.write('!');
        }
      }
      return tables.stream().map(table -> table.getFileName().toString()).toList();
    }
  }

  /** The node has a small file system of its own, which only Linux lets a process create. */
  @Test
  @Tag("store")
  void aFullDiskRefusesWritesUntilARangeIsDeleted() throws IOException, InterruptedException {
    Path disk = Files.createDirectory(folder.resolve("disk"));
    String onSmallDisk = "unshare -rm sh -c 'mount -t tmpfs -o size=400m none \"$0\" && exec \"$@\"' '%s' ".formatted(disk);
    assumeTrue(Cli.run(new ProcessBuilder("sh", "-c", onSmallDisk + "true").directory(folder.toFile())).status() == 0,
        "needs unshare, and the right to mount a file system");
    node.startAfter("exec " + onSmallDisk + "\"$@\"", "disk/n1", config + """
        flotilla.kv { records-in-memory = 8 MiB, history-size = 1 MiB }
        flotilla.raft.retain-log-size = 0
        flotilla.persistence.memtable-size = 4 MiB
        """);
    node.awaitReady();
    int keys = fillDisk();
    assertThat(keys).isGreaterThan(150);
    MEBIBYTES.check(node, 0, keys);

    JsonNode page;
    do {
      page = node.json("DELETE", "/v1/kv?prefix=" + Numbered.PREFIX, "");
    } while (page.path("deleted").asInt() > 0);
    MEBIBYTES.write(node, keys, keys + 100);
    MEBIBYTES.check(node, keys, keys + 100);
    assertThat(node.send("GET", Numbered.path(0), "").statusCode()).isEqualTo(404);
  }

  /** Returns the number of the first key that the full disk refuses. */
  private int fillDisk() throws IOException, InterruptedException {
    int number = 0;
    while (true) {
      HttpResponse<String> answer = node.send("PUT", Numbered.path(number), MEBIBYTES.value(number));
      if (answer.body().contains("are full: only deletions are accepted")) {
        return number;
      }
      assertThat(answer.statusCode()).as(answer.body()).isIn(200, 503);
      number += answer.statusCode() == 200 ? 1 : 0;
    }
  }
}
