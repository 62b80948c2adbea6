package io.flotilla.scenarios.zookeeper;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;

/**
 * A cluster of real processes that serve ZooKeeper's clients.
 *
 * @param nodes to kill and restart them, and for their REST API
 * @param firstPort that of n1; the other nodes have the next ones
 */
public record ZooKeeperCluster(LocalCluster nodes, int firstPort) implements AutoCloseable {
  private static final int SESSION_TIMEOUT_MILLIS = 40_000;

  /** Returns once the nodes are ready. {@code settings} are as for {@link LocalCluster#start}. */
  public static ZooKeeperCluster start(Path folder, int size, String... settings) {
    int firstPort = LocalCluster.freePorts(size + 2);
    String[] all = Stream.concat(Stream.of("--zookeeper-port=" + firstPort), Arrays.stream(settings)).toArray(String[]::new);
    return new ZooKeeperCluster(LocalCluster.start(folder, size, all), firstPort);
  }

  /** Names all nodes, running or not. */
  public String connectionString() {
    return nodes.ids().stream().map(this::address).collect(Collectors.joining(","));
  }

  public String address(String id) {
    return "127.0.0.1:" + port(id);
  }

  public int port(String id) {
    return firstPort + nodes.ids().indexOf(id);
  }

  /** A Java client that has its session. */
  public ZooKeeper connect() throws IOException {
    return connect(connectionString(), _ -> {});
  }

  /** The same for any server. {@code watcher} gets the events of the session and of the default watches. */
  public static ZooKeeper connect(String connectionString, Watcher watcher) throws IOException {
    ZooKeeper client = new ZooKeeper(connectionString, SESSION_TIMEOUT_MILLIS, watcher);
    Await.until("a session at " + connectionString, () -> client.getState().isConnected());
    return client;
  }

  @Override
  public void close() {
    nodes.close();
  }
}
