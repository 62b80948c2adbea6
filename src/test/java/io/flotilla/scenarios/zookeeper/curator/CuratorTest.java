package io.flotilla.scenarios.zookeeper.curator;

import static org.apache.curator.framework.state.ConnectionState.CONNECTED;
import static org.apache.curator.framework.state.ConnectionState.RECONNECTED;
import static org.apache.curator.framework.state.ConnectionState.SUSPENDED;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.zookeeper.ZooKeeperCluster;
import io.flotilla.zookeeper.gateway.TreeClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.curator.RetryPolicy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.retry.RetryForever;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recipes work while each node in turn gets {@code kill -9}, and then all nodes at once. No session ends by that. */
@Tag("slow")
@Tag("zookeeper")
class CuratorTest {
  private static final RetryPolicy FOREVER = new RetryForever(100);
  private static final RetryPolicy NEVER = new RetryNTimes(0, 0);
  private static final int NODES = 3;
  private static final int SHORTEST_TIMEOUT_MILLIS = 4_000;

  private final Workers workers = new Workers();
  private final List<Client> clients = new ArrayList<>();
  /** Their clients know all nodes. */
  private final List<Workers.Worker> recipes = new ArrayList<>();
  private final Map<String, Witness> witnesses = new TreeMap<>();
  private final Latches latches = new Latches();
  private ZooKeeperCluster cluster;
  private LocalCluster nodes;
  private CuratorFramework reader;
  private Counter counter;
  private CachedTree tree;
  private CuratorCache cache;

  /** A client that knows only one node. It keeps writing, so a request is in progress when the leader changes. */
  private record Witness(Client client, Workers.Worker writer, CuratorCache cache) {}

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    cluster = ZooKeeperCluster.start(folder.resolve("data"), NODES,
        "flotilla.zookeeper.max-session-timeout=%d s".formatted(Client.SESSION_TIMEOUT.toSeconds()));
    nodes = cluster.nodes();
    reader = connect(cluster.connectionString(), FOREVER).curator();
    counter = new Counter(reader);
    tree = new CachedTree(reader);
    cache = tree.cacheAt(reader);
    recipes.add(workers.start("the writer of the cached tree", tree::change));
    latches.add(reader);
    Mutex mutex = new Mutex();
    for (int i = 0; i < NODES; i++) {
      CuratorFramework curator = connect(cluster.connectionString(), FOREVER).curator();
      recipes.add(workers.start("contender " + i, mutex.contender(curator)));
      recipes.add(workers.start("incrementer " + i, counter.incrementer(connect(cluster.connectionString(), NEVER).curator())));
      latches.add(curator);
    }
    latches.add(reader);
    for (String id : nodes.ids()) {
      witnesses.put(id, witnessAt(id));
    }
  }

  private Client connect(String connectionString, RetryPolicy retries) throws Exception {
    clients.add(Client.connect(connectionString, retries));
    return clients.getLast();
  }

  private Witness witnessAt(String id) throws Exception {
    Client client = connect(cluster.address(id), FOREVER);
    Workers.Worker writer = workers.start("the witness at " + id, () -> client.curator().setData().forPath(client.znode()) != null);
    return new Witness(client, writer, tree.cacheAt(client.curator()));
  }

  @AfterEach
  void stop() {
    workers.close();
    witnesses.values().forEach(witness -> witness.cache().close());
    clients.parallelStream().forEach(client -> client.curator().close());
    cluster.close();
  }

  @Test
  void recipesAndSessionsSurviveKills() throws Exception {
    awaitWork();
    killEachNode();
    witnesses.forEach((id, witness) -> assertThat(witness.client().states())
        .as("only the kill of %s closes a connection to it", id).containsExactly(CONNECTED, SUSPENDED, RECONNECTED));

    String abandoned = abandonSession();
    nodes.kill(nodes.ids());
    restartDeadNodes();
    latches.handOver();
    awaitDeletion(abandoned);

    workers.finish();
    counter.check();
    awaitCaches();
    assertThat(reader.getChildren().forPath("/mutex")).as("znodes that the contenders have left").isEmpty();
    for (Client client : clients) {
      client.checkSessionIsTheFirst(reader);
    }
  }

  /** Kills the leader whenever it has not had its turn, so it changes at least once. */
  private void killEachNode() throws Exception {
    List<String> remaining = new ArrayList<>(nodes.ids());
    String abandoned = abandonSession();
    while (!remaining.isEmpty()) {
      String leader = nodes.leader(TreeClient.GROUP);
      String victim = remaining.remove(Math.max(remaining.indexOf(leader), 0));
      nodes.kill(victim);
      awaitWork();
      awaitCaches();
      latches.handOver();
      restartDeadNodes();
    }
    awaitDeletion(abandoned);
  }

  private void restartDeadNodes() {
    nodes.up(NODES);
    awaitWork();
    clients.forEach(Client::awaitConnection);
  }

  private void awaitWork() {
    workers.awaitProgress(recipes);
    workers.awaitProgress(livingWitnesses().stream().map(Witness::writer).toList());
  }

  private void awaitCaches() throws Exception {
    List<CuratorCache> caches = new ArrayList<>(List.of(cache));
    livingWitnesses().forEach(witness -> caches.add(witness.cache()));
    tree.awaitEqual(caches);
  }

  private List<Witness> livingWitnesses() {
    return nodes.aliveIds().stream().map(witnesses::get).toList();
  }

  /**
   * A client creates an ephemeral znode, and then stops without closing its session. Returns the znode's path. On a busy machine,
   * such a short session may need several attempts.
   */
  private String abandonSession() {
    return Await.value("an ephemeral znode of a short session", () -> {
      ZooKeeper client = new ZooKeeper(cluster.connectionString(), SHORTEST_TIMEOUT_MILLIS, _ -> {});
      try {
        return Optional.of(client.create("/abandoned-", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL));
      } finally {
        client.getTestable().injectSessionExpiration();
      }
    });
  }

  private void awaitDeletion(String path) {
    Await.until(path + " is deleted", () -> reader.checkExists().forPath(path) == null);
  }
}
