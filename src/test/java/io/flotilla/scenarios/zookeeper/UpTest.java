package io.flotilla.scenarios.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code up --zookeeper}, as a new user runs it. */
@Tag("slow")
class UpTest {
  @Test
  void clientsOfDifferentNodesShareOneTree(@TempDir Path folder) throws Exception {
    try (ZooKeeperCluster cluster = ZooKeeperCluster.start(folder.resolve("data"), 2)) {
      assertThat(Files.readString(folder.resolve("data/nodes.json"))).contains("\"zookeeper\":\"" + cluster.address("n2") + "\"");
      ZooKeeper writer = ZooKeeperCluster.connect(cluster.address("n1"), _ -> {});
      ZooKeeper reader = ZooKeeperCluster.connect(cluster.address("n2"), _ -> {});

      writer.create("/greeting", "hello".getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      CompletableFuture<WatchedEvent> event = new CompletableFuture<>();
      assertThat(reader.getData("/greeting", event::complete, null)).asString(UTF_8).isEqualTo("hello");
      writer.setData("/greeting", new byte[1_000_000], 0);
      Await.until("the watch fires", event::isDone);

      assertThat(event.get().getType()).isEqualTo(Watcher.Event.EventType.NodeDataChanged);
      assertThat(reader.getData("/greeting", false, null)).hasSize(1_000_000);
      writer.close();
      reader.close();
    }
  }
}
