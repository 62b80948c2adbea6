package io.flotilla.scenarios.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.CONTAINER;
import static org.apache.zookeeper.CreateMode.EPHEMERAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.CreateMode.PERSISTENT_SEQUENTIAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT_WITH_TTL;
import static org.apache.zookeeper.ZooDefs.Ids.CREATOR_ALL_ACL;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.backup.BackupReader;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.zookeeper.tree.SavedZnode;
import io.flotilla.zookeeper.tree.ZnodeKind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real ZooKeeper's data goes into a cluster, is saved there under writes, and goes into other clusters and back. */
@Tag("slow")
@Tag("zookeeper")
class MoveDataTest {
  private static final String IMPORT = "/v1/zookeeper/import";
  private static final String LINE = "{'znode':'%s','acl':[{'scheme':'world','id':'anyone','permissions':31}],'czxid':1,"
      + "'mzxid':1,'pzxid':1,'ctime':0,'mtime':0,'version':0,'aversion':0,'creates':0}";
  private static final int LARGE_BYTES = 1_000_000;
  private static final long TTL_MILLIS = 86_400_000;
  /** They are on the first and on the last page of a backup. */
  private static final List<String> TWINS = List.of("/a", "/z/last");

  @TempDir
  private Path folder;

  /** All that a client can read of a znode. */
  private record Seen(int dataHash, List<ACL> acl, Stat stat) {}

  @Test
  void dataGoesFromZooKeeperThroughABackupIntoOtherClusters() throws Exception {
    Map<String, Seen> original = fillRealZooKeeper();
    Map<String, Seen> saved;
    long lastZxid;
    long lastSessionId;
    try (ZooKeeperCluster first = ZooKeeperCluster.start(folder.resolve("first"), 3, LocalCluster.PATIENT)) {
      leaveAnImportUnfinished(first.nodes());
      importAndCompare(first, original);
      first.nodes().expect(200, "PUT", "/v1/kv/key", "value");
      ZooKeeper client = connect(first.connectionString());
      saveUnderWrites(first.nodes(), client);
      saved = read(client);
      assertThat(succeed(first.nodes(), "backup", "create", "all.gz").out()).contains("1 key", saved.size() + 1 + " znodes");
      assertThat(succeed(first.nodes(), "backup", "create", "--without-tree", "keys.gz").out()).doesNotContain("znodes");
      lastZxid = client.setData("/a", new byte[0], -1).getMzxid();
      lastSessionId = client.getSessionId();
      client.close();
    }
    restoreAndCompare(saved, lastZxid, lastSessionId);
    refuseWhereTheTreeHasNoRoom();
  }

  @Test
  void subtreesJoinAUsedTreeAndGoBackToZooKeeper() throws Exception {
    Map<String, Seen> original = fillRealZooKeeper("/zookeeper/quota/a");
    Map<String, Seen> exported;
    long lastZxid;
    try (ZooKeeperCluster cluster = ZooKeeperCluster.start(folder.resolve("cluster"), 1, LocalCluster.PATIENT)) {
      LocalCluster nodes = cluster.nodes();
      ZooKeeper client = connect(cluster.connectionString());
      CompletableFuture<String> created = new CompletableFuture<>();
      client.exists("/queue/large-0000000004", event -> created.complete(event.getType().name()));
      assertThat(fail(nodes, "zk", "import", "data", "--log-dir", "logs", "--from", "/none")).contains("'/none'", "does not have it");
      assertThat(fail(nodes, "zk", "import", "data", "--log-dir", "logs", "--from", "/queue", "--into", "/no/parent")).contains("'/no/parent'");
      assertThat(fail(nodes, "zk", "import", "data", "--log-dir", "logs", "--into", "/old")).contains("--without-quotas");

      assertThat(succeed(nodes, "zk", "import", "data", "--log-dir", "logs", "--from", "/queue").out()).contains("Imported 6 znodes");
      succeed(nodes, "zk", "import", "data", "--log-dir", "logs", "--into", "/old", "--without-quotas");

      assertThat(fail(nodes, "zk", "import", "data", "--log-dir", "logs", "--from", "/queue")).contains("exists already");
      assertThat(created).succeedsWithin(Duration.ofSeconds(30)).isEqualTo("NodeCreated");
      exported = read(client);
      assertThat(below(exported, "/queue")).isEqualTo(below(original, "/queue"));
      original.keySet().removeIf(path -> path.equals("/") || path.startsWith("/zookeeper"));
      assertThat(below(exported, "/old/")).isEqualTo(below(original, "/"));
      lastZxid = client.exists("/", false).getPzxid();

      assertThat(succeed(nodes, "zk", "export", "all").err()).contains("extendedTypesEnabled");
      succeed(nodes, "zk", "export", "queue", "--from", "/old/queue");
      assertThat(fail(nodes, "zk", "export", "all")).contains("version-2 exists");
      assertThat(fail(nodes, "zk", "export", "none", "--from", "/none")).contains("'/none'");
      assertThat(folder.resolve("none")).doesNotExist();
      client.close();
    }
    assertThat(readFromRealZooKeeper("all", lastZxid)).isEqualTo(exported);
    Map<String, Seen> queue = readFromRealZooKeeper("queue", lastZxid);
    assertThat(below(queue, "/old/queue")).isEqualTo(below(exported, "/old/queue"));
    assertThat(queue).doesNotContainKeys("/queue", "/old/a");
  }

  /** By the rest of their paths. */
  private static Map<String, Seen> below(Map<String, Seen> znodes, String prefix) {
    return znodes.keySet().stream().filter(path -> path.startsWith(prefix))
        .collect(Collectors.toMap(path -> path.substring(prefix.length()), znodes::get));
  }

  private Map<String, Seen> readFromRealZooKeeper(String dataDir, long lastZxid) throws Exception {
    FileTxnSnapLog files = new FileTxnSnapLog(folder.resolve(dataDir).toFile(), folder.resolve(dataDir).toFile());
    ZooKeeperServer server = new ZooKeeperServer(files, 2_000, "");
    NIOServerCnxnFactory port = listen(server);
    try {
      assertThat(server.getZxid()).isGreaterThan(lastZxid);
      ZooKeeper client = connect("127.0.0.1:" + port.getLocalPort());
      Map<String, Seen> znodes = read(client);
      client.close();
      return znodes;
    } finally {
      port.shutdown();
      files.close();
    }
  }

  private static NIOServerCnxnFactory listen(ZooKeeperServer server) throws IOException, InterruptedException {
    NIOServerCnxnFactory port = new NIOServerCnxnFactory();
    port.configure(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    port.startup(server);
    return port;
  }

  /** Returns the znodes as they are once the ephemeral one is gone. */
  private Map<String, Seen> fillRealZooKeeper(String... morePaths) throws Exception {
    System.setProperty("zookeeper.extendedTypesEnabled", "true");
    FileTxnSnapLog files = new FileTxnSnapLog(folder.resolve("logs").toFile(), folder.resolve("data").toFile());
    ZooKeeperServer server = new ZooKeeperServer(files, 2_000, "");
    NIOServerCnxnFactory port = listen(server);
    ZooKeeper client = connect("127.0.0.1:" + port.getLocalPort());
    try {
      changeAtRandom(client, new Random(1));
      server.takeSnapshot();
      changeAtRandom(client, new Random(2));
      createEachKind(client);
      for (String path : morePaths) {
        client.create(path, null, OPEN_ACL_UNSAFE, PERSISTENT);
      }
      assertThat(Cli.run(folder, "zk", "import", "data", "--log-dir", "logs").err()).contains("ZooKeeper is still running");
      Map<String, Seen> znodes = read(client);
      znodes.remove("/queue/owner");
      Stat parent = znodes.get("/queue").stat();
      parent.setNumChildren(parent.getNumChildren() - 1);
      parent.setCversion(parent.getCversion() + 1);
      return znodes;
    } finally {
      port.shutdown(); // Before the client, so that its session stays in the files.
      files.close();
      client.close();
    }
  }

  private static void changeAtRandom(ZooKeeper client, Random random) throws Exception {
    List<String> paths = new ArrayList<>(List.of(client.create("/tree-", null, OPEN_ACL_UNSAFE, PERSISTENT_SEQUENTIAL)));
    for (int i = 0; i < 150; i++) {
      String path = paths.get(random.nextInt(paths.size()));
      byte[] data = random.nextInt(5) == 0 ? null : ("größe " + i).repeat(random.nextInt(3)).getBytes(UTF_8);
      List<ACL> acl = random.nextBoolean() ? OPEN_ACL_UNSAFE : CREATOR_ALL_ACL;
      switch (random.nextInt(6)) {
        case 0 -> client.setData(path, data, -1);
        case 1 -> client.setACL(path, acl, -1);
        case 2 -> client.delete(client.create(path + "/gone", data, acl, PERSISTENT), -1);
        default -> paths.add(client.create(path + "/ü \"-", data, acl, PERSISTENT_SEQUENTIAL));
      }
    }
  }

  private static void createEachKind(ZooKeeper client) throws Exception {
    for (String path : List.of("/a", "/z", "/z/last", "/queue")) {
      client.create(path, "0".getBytes(UTF_8), OPEN_ACL_UNSAFE, PERSISTENT);
    }
    for (int i = 0; i < 5; i++) {
      client.create("/queue/large-", new byte[LARGE_BYTES], OPEN_ACL_UNSAFE, PERSISTENT_SEQUENTIAL);
    }
    client.create("/queue/owner", null, OPEN_ACL_UNSAFE, EPHEMERAL);
    client.create("/container", null, OPEN_ACL_UNSAFE, CONTAINER);
    client.create("/ttl", null, OPEN_ACL_UNSAFE, PERSISTENT_WITH_TTL, null, TTL_MILLIS);
    client.setData("/", "root".getBytes(UTF_8), -1);
  }

  private void leaveAnImportUnfinished(LocalCluster nodes) throws Exception {
    String namedBegin = IMPORT + "?attempt=1&zxid=0&nonce=7";
    nodes.expect(400, "POST", IMPORT + "?attempt=1", "");
    nodes.expect(200, "POST", namedBegin, "");
    assertThat(fail(nodes, "backup", "create", "none.gz")).contains("an import into ZooKeeper's tree is in progress");
    assertThat(succeed(nodes, "zk", "give-up").out()).contains("The tree is open");
    nodes.expect(409, "POST", IMPORT + "/1/znodes?after=0", LINE.formatted("/stale"));

    nodes.expect(200, "POST", IMPORT, "");
    nodes.expect(400, "POST", IMPORT + "/2/znodes?after=0", LINE.formatted("/no/parent"));
    nodes.expect(413, "POST", IMPORT + "/2/znodes?after=0",
        LINE.formatted("/large','data':'" + "AAAA".repeat(LARGE_BYTES / 2)));
    nodes.expect(200, "POST", IMPORT + "/2/znodes?after=0", LINE.formatted("/stale"));
    nodes.expect(409, "POST", IMPORT + "/2/finish", "{'znodes':1,'checksum':'%s','zxid':1}".formatted("0".repeat(64)));
    nodes.expect(409, "POST", namedBegin, "");
    nodes.kill(nodes.leader("zk_1"));
    Await.until("the new leader has the page", () -> nodes.expect(200, "GET", IMPORT, "").path("znodes").asInt() == 1);
  }

  private void importAndCompare(ZooKeeperCluster cluster, Map<String, Seen> original) throws Exception {
    List<String> filesBefore = listZooKeepersFiles();
    assertThat(fail(cluster.nodes(), "zk", "import", "data")).contains("--log-dir");

    assertThat(succeed(cluster.nodes(), "zk", "import", "data", "--log-dir", "logs").out())
        .contains("Imported %s znodes".formatted(original.size()), "Dropped 1 session and 1 ephemeral znode");

    assertThat(listZooKeepersFiles()).isEqualTo(filesBefore);
    assertThat(fail(cluster.nodes(), "zk", "import", "data", "--log-dir", "logs")).contains("tree is in use");
    ZooKeeper client = connect(cluster.connectionString());
    assertThat(read(client)).isEqualTo(original);
    Stat next = new Stat();
    assertThat(client.create("/queue/n-", null, OPEN_ACL_UNSAFE, PERSISTENT_SEQUENTIAL, next)).isEqualTo("/queue/n-0000000006");
    assertThat(next.getCzxid()).isEqualTo(original.get("/").stat().getMzxid() + 1);
    client.close();
  }

  private void saveUnderWrites(LocalCluster nodes, ZooKeeper client) throws Exception {
    AtomicBoolean isDone = new AtomicBoolean();
    AtomicInteger writes = new AtomicInteger();
    FutureTask<Void> writer = new FutureTask<>(() -> {
      client.create("/z/session", null, OPEN_ACL_UNSAFE, EPHEMERAL);
      while (!isDone.get()) {
        client.multi(TWINS.stream().map(path -> Op.setData(path, null, -1)).toList());
        writes.incrementAndGet();
      }
      client.delete("/z/session", -1);
      return null;
    });
    Thread.startVirtualThread(writer);
    Await.until("the writes have begun", () -> writes.get() > 0);
    int writesBefore = writes.get();
    succeed(nodes, "backup", "create", "busy.gz");
    isDone.set(true);
    writer.get();

    Map<String, SavedZnode> znodes = znodesOf("busy.gz");
    assertThat(znodes.get(TWINS.getFirst()).version()).isEqualTo(znodes.get(TWINS.getLast()).version())
        .isGreaterThanOrEqualTo(writesBefore);
    assertThat(znodes).doesNotContainKey("/z/session");
    assertThat(znodes.get("/container").kind()).isInstanceOf(ZnodeKind.Container.class);
    assertThat(znodes.get("/ttl").kind()).isEqualTo(new ZnodeKind.Ttl(TTL_MILLIS));
  }

  private void restoreAndCompare(Map<String, Seen> saved, long lastZxid, long lastSessionId) throws Exception {
    try (ZooKeeperCluster second = ZooKeeperCluster.start(folder.resolve("second"), 1, LocalCluster.PATIENT)) {
      LocalCluster nodes = second.nodes();
      nodes.expect(200, "PUT", "/v1/kv/other", "value");
      assertThat(fail(nodes, "backup", "restore", "all.gz")).contains("the cluster is not empty", "as it was before");
      assertThat(fail(nodes, "backup", "restore", "--only-tree", "keys.gz")).contains("has no ZooKeeper tree");
      nodes.expect(200, "DELETE", "/v1/kv/other", "");

      // The same state as after a restore that was killed between the tree and the keys.
      succeed(nodes, "backup", "restore", "--only-tree", "all.gz");
      assertThat(succeed(nodes, "backup", "restore", "all.gz").out()).contains("1 key", "znodes");

      assertThat(nodes.get("n1", "/v1/kv/key").body()).isEqualTo("value");
      assertThat(fail(nodes, "backup", "restore", "busy.gz")).contains("tree is in use");
      ZooKeeper client = connect(second.connectionString());
      assertThat(read(client)).isEqualTo(saved);
      assertThat(client.setData("/a", new byte[0], -1).getMzxid()).isGreaterThan(lastZxid);
      assertThat(client.getSessionId()).isGreaterThan(lastSessionId);
      client.close();
    }
  }

  private void refuseWhereTheTreeHasNoRoom() throws Exception {
    try (ZooKeeperCluster small =
        ZooKeeperCluster.start(folder.resolve("small"), 1, LocalCluster.PATIENT, "flotilla.raft.max-state-size=3 MiB")) {
      assertThat(fail(small.nodes(), "backup", "restore", "all.gz")).contains("zk_1 is full", "as it was before");
      assertThat(succeed(small.nodes(), "backup", "restore", "keys.gz").out()).contains("1 key");
    }
    try (LocalCluster plain = LocalCluster.start(folder.resolve("plain"), 1, LocalCluster.PATIENT)) {
      assertThat(fail(plain, "zk", "import", "data", "--log-dir", "logs")).contains("flotilla up --zookeeper");
      assertThat(fail(plain, "backup", "restore", "all.gz")).contains("no ZooKeeper tree", "--without-tree");
      assertThat(succeed(plain, "backup", "restore", "--without-tree", "all.gz").out()).contains("1 key").doesNotContain("znodes");
    }
  }

  private static ZooKeeper connect(String connectionString) throws IOException {
    ZooKeeper client = ZooKeeperCluster.connect(connectionString, _ -> {});
    client.addAuthInfo("digest", "ann:secret".getBytes(UTF_8));
    return client;
  }

  /** All znodes but the list of servers, which an import leaves empty. */
  private static Map<String, Seen> read(ZooKeeper client) throws Exception {
    Map<String, Seen> znodes = new TreeMap<>();
    List<String> unread = new ArrayList<>(List.of("/"));
    while (!unread.isEmpty()) {
      String path = unread.removeLast();
      Stat stat = new Stat();
      znodes.put(path, new Seen(Arrays.hashCode(client.getData(path, false, stat)), client.getACL(path, null), stat));
      client.getChildren(path, false).forEach(name -> unread.add((path.equals("/") ? "/" : path + "/") + name));
    }
    znodes.remove("/zookeeper/config");
    return znodes;
  }

  private Map<String, SavedZnode> znodesOf(String file) throws IOException {
    Map<String, SavedZnode> znodes = new TreeMap<>();
    try (BackupReader reader = BackupReader.open(Files.newInputStream(folder.resolve(file)))) {
      for (Optional<SavedZnode> next = reader.nextZnode(); next.isPresent(); next = reader.nextZnode()) {
        znodes.put(next.get().path(), next.get());
      }
    }
    return znodes;
  }

  private List<String> listZooKeepersFiles() throws IOException {
    try (Stream<Path> data = Files.walk(folder.resolve("data")); Stream<Path> logs = Files.walk(folder.resolve("logs"))) {
      return Stream.concat(data, logs).map(Path::toFile).map(file -> file + " " + file.length() + " " + file.lastModified())
          .sorted().toList();
    }
  }

  private Cli.Result succeed(LocalCluster nodes, String... command) throws Exception {
    Cli.Result result = run(nodes, command);
    assertThat(result.status()).as(result.err()).isZero();
    return result;
  }

  private String fail(LocalCluster nodes, String... command) throws Exception {
    Cli.Result result = run(nodes, command);
    assertThat(result.status()).as(result.out() + result.err()).isEqualTo(1);
    return result.err();
  }

  private Cli.Result run(LocalCluster nodes, String... command) throws Exception {
    return Cli.run(folder, Stream.concat(Stream.of(command), Stream.of("--data", nodes.folder().toString())).toArray(String[]::new));
  }
}
