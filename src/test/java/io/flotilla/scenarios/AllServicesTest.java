package io.flotilla.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.Cell;
import io.flotilla.client.Entry;
import io.flotilla.client.Family;
import io.flotilla.client.Flotilla;
import io.flotilla.client.Lock;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.etcd.EtcdCluster;
import io.flotilla.scenarios.etcd.JsonClient;
import io.flotilla.scenarios.files.FilesCluster;
import io.flotilla.scenarios.zookeeper.ZooKeeperCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Uses each service of three real nodes: with all nodes, after the kill of a leader, and through the node that has returned. */
@Tag("verify")
class AllServicesTest {
  private static final String BUCKET = "tour";
  private static final Duration LONGEST_TIMEOUT = Duration.ofSeconds(30);

  @TempDir
  private Path folder;
  private FilesCluster files;
  private LocalCluster nodes;
  private ZooKeeperCluster zooKeeper;
  private EtcdCluster etcd;
  private Flotilla store;
  private Lock lock;

  @Test
  void noServiceLosesAnythingWithItsNode() throws Exception {
    int zooKeeperPort = LocalCluster.freePorts(5);
    int etcdPort = LocalCluster.freePorts(5);
    try (FilesCluster started = FilesCluster.start(folder.resolve("cluster"), 3, "--zookeeper-port=" + zooKeeperPort,
            "--etcd-port=" + etcdPort, EtcdCluster.PATIENT, LocalCluster.PATIENT, "flotilla.files.request-timeout=50 s");
        Flotilla client = Flotilla.at(started.nodes().urls().stream().map(URI::toString).toList()).timeout(LONGEST_TIMEOUT).connect()) {
      files = started;
      nodes = started.nodes();
      zooKeeper = new ZooKeeperCluster(nodes, zooKeeperPort);
      etcd = new EtcdCluster(nodes, etcdPort);
      store = client;
      tour();
    }
  }

  private void tour() throws Exception {
    List<String> watched = new CopyOnWriteArrayList<>();
    store.watch("keys/", event -> event.changes().forEach(change -> watched.add(change.text())));
    lock = store.lock("lock", Duration.ofMinutes(10));
    store.table("rows").create(Family.named("f"));
    String victim = nodes.leader("g1");
    String survivor = nodes.follower("g1");
    try (S3Client s3 = files.client(victim)) {
      s3.createBucket(request -> request.bucket(BUCKET));
    }
    write(victim, "before");

    nodes.kill(victim);
    assertThatAllServicesHave(survivor, "before");
    write(survivor, "after");
    flotilla("mr run wordcount --input s3://tour/objects/* --output s3://tour/words --reducers 1 --data cluster --endpoint "
        + nodes.url(survivor));

    nodes.restart(victim);
    nodes.awaitReady(nodes.ids());
    assertThatAllServicesHave(victim, "before");
    assertThatAllServicesHave(victim, "after");
    assertThat(readObject(victim, "words/part-r-00000")).isEqualTo("after\t1\nbefore\t1\n");
    assertThat(store.get("writes").map(Entry::text)).contains("2");
    Await.until("the watcher has both changes", () -> watched.size() >= 2);
    assertThat(watched).containsExactly("before", "after");
    flotilla("backup create tour.backup/ --data cluster --endpoint " + nodes.url(victim));
    flotilla("backup verify tour.backup");
  }

  /** Stores the word in each service, under its own name. */
  private void write(String node, String word) throws Exception {
    store.transact(tx -> {
      tx.require(lock);
      tx.put("keys/" + word, word);
      tx.add("writes", 1);
    });
    store.table("rows").set(word, "f:word", word);
    Await.until("the register is written", () -> nodes.sendJson(node, "PUT", "/v1/registers/" + word, word).statusCode() == 200);
    try (S3Client s3 = files.client(node)) {
      s3.putObject(request -> request.bucket(BUCKET).key("objects/" + word), RequestBody.fromString(word));
    }
    try (JsonClient client = new JsonClient(etcd.url(node))) {
      Await.until("etcd's key is written", () -> client.put(word, word));
    }
    inSession(node, session -> {
      if (session.exists("/" + word, false) == null) {
        session.create("/" + word, word.getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      }
      return word;
    });
  }

  private void assertThatAllServicesHave(String node, String word) throws Exception {
    assertThat(read(node, "/v1/kv/keys/" + word)).isEqualTo(word);
    assertThat(store.table("rows").read(word).flatMap(row -> row.cell("f:word")).map(Cell::text)).contains(word);
    assertThat(read(node, "/v1/registers/" + word)).isEqualTo(word);
    assertThat(readObject(node, "objects/" + word)).isEqualTo(word);
    assertThat(inSession(node, session -> new String(session.getData("/" + word, false, null), UTF_8))).isEqualTo(word);
    try (JsonClient client = new JsonClient(etcd.url(node))) {
      assertThat(Await.value("etcd's key", () -> client.get(word))).isEqualTo(word);
    }
  }

  /** Repeats the request while an election is in progress. */
  private String read(String node, String path) {
    return Await.value("an answer to " + path, () -> Optional.of(nodes.get(node, path)).filter(answer -> answer.statusCode() < 500)).body();
  }

  private String readObject(String node, String key) {
    try (S3Client s3 = files.client(node)) {
      return s3.getObjectAsBytes(request -> request.bucket(BUCKET).key(key)).asUtf8String();
    }
  }

  private interface ZooKeeperCall {
    String apply(ZooKeeper session) throws KeeperException, InterruptedException;
  }

  /** Repeats the call in a new session if a slow machine has cost it the connection. */
  private String inSession(String node, ZooKeeperCall call) {
    return Await.value("an answer of ZooKeeper's port", () -> {
      ZooKeeper session = ZooKeeperCluster.connect(zooKeeper.address(node), _ -> { });
      try {
        return Optional.of(call.apply(session));
      } catch (KeeperException.ConnectionLossException _) {
        return Optional.empty();
      } catch (KeeperException refused) {
        throw new AssertionError(refused);
      } finally {
        session.close();
      }
    });
  }

  private void flotilla(String line) throws IOException, InterruptedException {
    Cli.Result result = Cli.run(folder, line.split(" ", -1));
    assertThat(result.status()).as("%s: %s", line, result).isZero();
  }
}
