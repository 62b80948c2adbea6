package io.flotilla.scenarios.zookeeper.port;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.CREATOR_ALL_ACL;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.zookeeper.ZooKeeperCluster;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.jute.OutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.SetACLTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ZooKeeper's classes write a folder, {@code zk import} loads a subtree of it, and the Java client uses that. */
@Tag("slow")
@Tag("zookeeper")
class ImportedZnodesTest {
  private static final List<String> ALGORITHMS = List.of("MD5", "SHA-224", "SHA-256", "SHA3-256", "SHA-512/256", "SHA3-384", "SHA-512");
  private static final String LOGIN = "ann:secret";

  private static OneNode node;

  @TempDir
  private Path dataDir;
  private FileTxnSnapLog files;
  private long zxid;
  private final List<ZooKeeper> clients = new ArrayList<>();
  private final List<Step> duringSnapshot = new ArrayList<>();
  private final DataTree tree = new DataTree() {
    @Override
    public void serializeNodes(OutputArchive archive) throws IOException {
      for (Step step : duringSnapshot) {
        step.run();
      }
      super.serializeNodes(archive);
    }
  };

  private interface Step {
    void run() throws IOException;
  }

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = new OneNode(folder);
  }

  @BeforeEach
  void openFolder() throws IOException {
    files = new FileTxnSnapLog(dataDir.toFile(), dataDir.toFile());
  }

  @AfterEach
  void closeClients() throws InterruptedException {
    for (ZooKeeper client : clients) {
      client.close();
    }
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void aSnapshotThatLacksTheNewAclOfAZnodeIsImported() throws Exception {
    List<ACL> acl = aclOf("SHA-1");
    create("/fuzzy", OPEN_ACL_UNSAFE);
    duringSnapshot.add(() -> append(OpCode.setData, new SetDataTxn("/fuzzy", new byte[] {7}, 1)));
    duringSnapshot.add(() -> append(OpCode.setACL, new SetACLTxn("/fuzzy", acl, 1)));
    files.save(tree, new ConcurrentHashMap<>(), false);

    importFrom("/fuzzy");

    ZooKeeper owner = logIn(LOGIN);
    assertThat(owner.getData("/fuzzy", false, null)).containsExactly(7);
    assertThat(owner.getACL("/fuzzy", null)).isEqualTo(acl);
  }

  @Test
  void aWrongLengthInASnapshotDoesNotFillTheHeap() throws Exception {
    create("/damaged", OPEN_ACL_UNSAFE);
    files.save(tree, new ConcurrentHashMap<>(), false);
    try (RandomAccessFile snapshot = new RandomAccessFile(dataDir.resolve("version-2/snapshot.1").toFile(), "rw")) {
      snapshot.seek(40); // The length of the first scheme.
      snapshot.writeInt(511 << 20);
    }

    assertThat(importFrom("/damaged")).contains("snapshot.1 is damaged");
    assertThat(logIn(LOGIN).exists("/damaged", false)).isNotNull();
  }

  @Test
  void aDigestMatchesTheAclsOfEachAlgorithm() throws Exception {
    create("/digests", OPEN_ACL_UNSAFE);
    for (String algorithm : ALGORITHMS) {
      create(pathOf(algorithm), aclOf(algorithm));
    }
    ZooKeeper early = logIn(LOGIN);
    CompletableFuture<String> created = new CompletableFuture<>();
    early.exists(pathOf("SHA-256"), event -> created.complete(event.getType().name()));

    importFrom("/digests");

    assertThat(created).succeedsWithin(Duration.ofSeconds(30)).isEqualTo("NodeCreated");
    ZooKeeper late = logIn(LOGIN);
    ZooKeeper stranger = logIn("ann:guess");
    for (String algorithm : ALGORITHMS) {
      assertThat(early.setData(pathOf(algorithm), new byte[] {1}, 0).getVersion()).isOne();
      assertThat(late.getData(pathOf(algorithm), false, null)).containsExactly(1);
      assertThatThrownBy(() -> stranger.getData(pathOf(algorithm), false, null)).isInstanceOf(KeeperException.NoAuthException.class);
    }
    assertThat(late.getACL(late.create("/digests/own", null, CREATOR_ALL_ACL, PERSISTENT), null)).isEqualTo(aclOf("SHA-1"));
    assertThat(late.whoAmI()).extracting(info -> info.getAuthScheme()).containsExactly("ip", "digest");
  }

  @Test
  void aWatchFiresIfItsZnodeWasImportedAgainWhileTheClientWasAway() throws Exception {
    create("/app", OPEN_ACL_UNSAFE);
    create("/app/config", OPEN_ACL_UNSAFE);
    importFrom("/app");
    ZooKeeper other = logIn(LOGIN);
    other.create("/apple", null, OPEN_ACL_UNSAFE, PERSISTENT);
    Gate gate = new Gate();
    List<String> events = new CopyOnWriteArrayList<>();
    ZooKeeper watcher = new ZooKeeper("127.0.0.1", 40_000, event -> events.add(event.getType() + " " + event.getPath()), false, gate);
    clients.add(watcher);
    for (String path : List.of("/app", "/app/config", "/apple")) {
      watcher.getData(path, true, null);
    }
    watcher.getChildren("/app", true);

    gate.lock.lock();
    try {
      watcher.getTestable().closeSocket();
      Await.until("the client waits for an address", gate.lock::hasQueuedThreads);
      ZKUtil.deleteRecursive(other, "/app");
      importFrom("/app");
    } finally {
      gate.lock.unlock();
    }

    CompletableFuture<Integer> afterEvents = new CompletableFuture<>();
    watcher.sync("/", (code, _, _) -> afterEvents.complete(code), null);
    assertThat(afterEvents).succeedsWithin(Await.LIMIT).isEqualTo(0);
    assertThat(events).filteredOn(event -> !event.startsWith("None"))
        .containsExactlyInAnyOrder("NodeDataChanged /app", "NodeDataChanged /app/config", "NodeChildrenChanged /app");
  }

  /** A client cannot connect while the test has the lock. */
  private static final class Gate implements HostProvider {
    final ReentrantLock lock = new ReentrantLock();

    @Override
    public InetSocketAddress next(long spinDelayMillis) {
      lock.lock();
      try {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), node.port());
      } finally {
        lock.unlock();
      }
    }

    @Override
    public int size() {
      return 1;
    }

    @Override
    public void onConnected() {}

    @Override
    public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
      return false;
    }
  }

  private static String pathOf(String algorithm) {
    return "/digests/" + algorithm.replace('/', '-');
  }

  private static List<ACL> aclOf(String algorithm) throws NoSuchAlgorithmException {
    byte[] hash = MessageDigest.getInstance(algorithm).digest(LOGIN.getBytes(UTF_8));
    return List.of(new ACL(ZooDefs.Perms.ALL, new Id("digest", "ann:" + Base64.getEncoder().encodeToString(hash))));
  }

  private ZooKeeper logIn(String login) throws IOException {
    clients.add(ZooKeeperCluster.connect(node.cluster().connectionString(), _ -> {}));
    clients.getLast().addAuthInfo("digest", login.getBytes(UTF_8));
    return clients.getLast();
  }

  private void create(String path, List<ACL> acl) throws IOException {
    append(OpCode.create, new CreateTxn(path, new byte[0], acl, false, -1));
  }

  private void append(int type, Record transaction) throws IOException {
    TxnHeader header = new TxnHeader(1, 0, ++zxid, 1_000, type);
    files.append(new Request(1, 0, type, header, transaction, zxid));
    files.commit();
    tree.processTxn(header, transaction);
  }

  /** Returns the command's notes. */
  private String importFrom(String path) throws IOException, InterruptedException {
    files.close();
    Cli.Result result = Cli.script(dataDir,
        "JDK_JAVA_OPTIONS=-Xmx512m ./flotilla zk import . --from %s --data '%s'".formatted(path, node.cluster().nodes().folder()));
    assertThat(result.status()).as(result.err()).isZero();
    return result.err();
  }
}
