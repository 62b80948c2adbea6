package io.flotilla.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.sharding.ShardMap;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.Test;

class ReconnectorTest {
  private static final String NODES = "flotilla";

  @Test
  void aClientReachesANodeAgainThatHasStoppedCleanly() {
    ActorTestKit client = system("client", 0);
    ActorTestKit node = node(0, 1);
    try {
      int port = node.system().address().getPort().orElseThrow();
      List<String> contacts = List.of("127.0.0.1:" + port);
      ClusterDirectory directory = new ClusterDirectory(ClusterView.EMPTY);
      client.spawn(ViewFollower.create(NodeActors.remote(client.system(), NODES), contacts, directory, Duration.ofMillis(100)));
      client.spawn(Reconnector.create(NODES, Contacts.of(contacts), directory));
      awaitVersion(client, directory, 1);

      node.shutdownTestKit();
      node = node(port, 2);
      awaitVersion(client, directory, 2);
    } finally {
      node.shutdownTestKit();
      client.shutdownTestKit();
    }
  }

  private static void awaitVersion(ActorTestKit client, ClusterDirectory directory, long version) {
    client.createTestProbe().awaitAssert(Duration.ofMinutes(1), () -> assertThat(directory.latest().version()).isEqualTo(version));
  }

  private static ActorTestKit node(int port, long version) {
    ActorTestKit node = system(NODES, port);
    ClusterView view = new ClusterView(version, new TreeMap<>(), new TreeMap<>(), ShardMap.FIRST);
    node.spawn(ViewProtocol.serve(new ClusterDirectory(view)), ViewProtocol.NAME);
    return node;
  }

  private static ActorTestKit system(String name, int port) {
    return ActorTestKit.create(name, ConfigFactory.parseString("""
        pekko.actor.provider = remote
        pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
        pekko.remote.artery.advanced.compression.actor-refs.max = off
        """.formatted(port)).withFallback(ConfigFactory.load()));
  }
}
