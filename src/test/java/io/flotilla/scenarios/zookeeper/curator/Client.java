package io.flotilla.scenarios.zookeeper.curator;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.curator.RetryPolicy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.zookeeper.CreateMode;

/**
 * A session of Curator with an ephemeral znode.
 *
 * @param states all that its connection has had, in their order
 */
record Client(CuratorFramework curator, long sessionId, String znode, List<ConnectionState> states) {
  /**
   * A client gives up its session by itself if it cannot connect for about this long. On a busy machine, a restart can take
   * longer than the usual timeouts.
   */
  static final Duration SESSION_TIMEOUT = Duration.ofMinutes(15);

  static Client connect(String connectionString, RetryPolicy retries) throws Exception {
    CuratorFramework curator = CuratorFrameworkFactory.newClient(
        connectionString, (int) SESSION_TIMEOUT.toMillis(), (int) Await.LIMIT.toMillis(), retries);
    List<ConnectionState> states = new CopyOnWriteArrayList<>();
    curator.getConnectionStateListenable().addListener((_, state) -> states.add(state));
    curator.start();
    String znode = curator.create().withMode(CreateMode.EPHEMERAL_SEQUENTIAL).forPath("/client-");
    return new Client(curator, curator.getZookeeperClient().getZooKeeper().getSessionId(), znode, states);
  }

  void awaitConnection() {
    Await.until(znode + " is connected", () -> states.getLast().isConnected());
  }

  void checkSessionIsTheFirst(CuratorFramework reader) throws Exception {
    assertThat(states).as(znode).doesNotContain(ConnectionState.LOST);
    assertThat(curator.getZookeeperClient().getZooKeeper().getSessionId()).as(znode).isEqualTo(sessionId);
    assertThat(reader.checkExists().forPath(znode)).as(znode).isNotNull()
        .satisfies(stat -> assertThat(stat.getEphemeralOwner()).isEqualTo(sessionId));
  }
}
