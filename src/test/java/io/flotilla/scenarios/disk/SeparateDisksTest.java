package io.flotilla.scenarios.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The log or the database is on a small disk of its own, and the data folder on a large one. */
@Tag("slow")
@Tag("store")
class SeparateDisksTest {
  private static final int MIB = 1 << 20;
  private static final int DISK_MEBIBYTES = 200;
  private static final int RESERVE_BYTES = DISK_MEBIBYTES / 10 * MIB;

  @TempDir
  private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"journal", "rocksdb"})
  void spaceIsMeasuredAndReservedOnThatDisk(String name) throws IOException, InterruptedException {
    Path data = Files.createDirectory(folder.resolve("n1"));
    try (SmallDisk disk = SmallDisk.mount(data.resolve(name), DISK_MEBIBYTES);
        NodeProcess node = new NodeProcess(folder, "n1", LocalCluster.freePorts(2))) {
      node.startAfter(disk.enter(), "n1", NodeProcess.listed("initial-nodes", List.of(node))
          + "flotilla { cluster.groups = 1, persistence.memtable-size = 1 MiB }");
      node.expect("PUT", "/v1/kv/first", "stored");
      Await.until("the node reports the size of that disk", () -> node.json("GET", "/v1/nodes/samples", "").findValues("totalBytes").stream()
          .anyMatch(bytes -> bytes.asLong() == (long) DISK_MEBIBYTES * MIB));

      disk.occupy(disk.freeBytes() - RESERVE_BYTES / 8);

      Await.until("the node has given up its reserve", () -> disk.freeBytes() > RESERVE_BYTES / 2);
      Await.until("the node reports the full disk", () -> node.expect("GET", "/v1/cluster", "").contains("the disk is full"));
      Await.until("the node refuses more data", () -> node.send("PUT", "/v1/kv/second", "refused").body().contains("are full"));
      node.expect("DELETE", "/v1/kv/first", "");

      disk.vacate();
      node.expect("PUT", "/v1/kv/second", "stored");
      assertThat(node.log()).contains("The disk of %s has no room".formatted(data.resolve(name))).doesNotContain("restarts in");
    }
  }
}
