package io.flotilla.scenarios.zookeeper.port;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.zookeeper.ZooKeeperCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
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
@Tag("zookeeper")
class UpTest {
  @TempDir
  private Path folder;

  @Test
  void theClusterServesItsPortsAtEachStartUntilTheyAreTurnedOff() throws Exception {
    Path data = folder.resolve("data");
    try (ZooKeeperCluster cluster = ZooKeeperCluster.start(data, 2)) {
      assertThat(Files.readString(data.resolve("nodes.json"))).contains("\"zookeeper\":\"" + cluster.address("n2") + "\"");
      shareOneTree(cluster);
      String leader = cluster.nodes().leader("zk_1");
      Await.until("one node leads, and the other follows", () -> {
        String both = ask(cluster.port("n1"), "mntr") + ask(cluster.port("n2"), "mntr");
        return both.contains("zk_synced_followers\t1\n") && both.contains("zk_server_state\tfollower\n");
      });

      cluster.nodes().kill(leader);
      int alone = cluster.port(cluster.nodes().aliveIds().getFirst());
      assertThat(ask(alone, "srvr")).contains("not currently serving");
      assertThat(ask(alone, "ruok")).isEqualTo("imok");

      assertThat(flotilla("up", "--detach", "--zookeeper")).contains(cluster.connectionString());
      try (RawClient client = RawClient.withSession(alone)) {
        assertThat(client.exists("/greeting")).isZero();
        flotilla("down");
        assertThat(client.next()).isEmpty();
      }
      for (String id : List.of("n1", "n2")) {
        assertThat(Files.readString(data.resolve("logs/" + id + ".log"))).doesNotContain("ERROR");
      }

      assertThat(flotilla("up", "--detach", "--zookeeper-port", "0")).doesNotContain("ZooKeeper");
      assertThat(Files.readString(data.resolve("nodes.json"))).doesNotContain("zookeeper");
      try (LocalCluster off = LocalCluster.of(data)) {
        assertThat(NodeJvm.ask(off, "n1", "VM.class_hierarchy").lines()).noneMatch(line -> line.contains("zookeeper.socket.OpenSockets"));
      }
    } finally {
      flotilla("down");
    }
  }

  private static void shareOneTree(ZooKeeperCluster cluster) throws Exception {
    ZooKeeper writer = ZooKeeperCluster.connect(cluster.address("n1"), _ -> {});
    ZooKeeper reader = ZooKeeperCluster.connect(cluster.address("n2"), _ -> {});

    writer.create("/greeting", "hello".getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    CompletableFuture<WatchedEvent> event = new CompletableFuture<>();
    assertThat(reader.getData("/greeting", event::complete, null)).asString(UTF_8).isEqualTo("hello");
    reader.setData("/greeting", new byte[1_000_000], 0);
    writer.setData("/greeting", new byte[1_000_000], 1);
    Await.until("the watch fires", event::isDone);

    assertThat(event.get().getType()).isEqualTo(Watcher.Event.EventType.NodeDataChanged);
    for (ZooKeeper client : List.of(writer, reader)) {
      assertThat(client.getData("/greeting", false, null)).hasSize(1_000_000);
      client.close();
    }
  }

  private static String ask(int port, String word) throws IOException {
    try (RawClient client = new RawClient(port)) {
      return client.ask(word);
    }
  }

  private String flotilla(String... arguments) throws IOException, InterruptedException {
    Cli.Result result = Cli.run(folder, Stream.concat(Stream.of(arguments), Stream.of("--data", "data")).toArray(String[]::new));
    assertThat(result.status()).as(result.err()).isZero();
    return result.out();
  }
}
