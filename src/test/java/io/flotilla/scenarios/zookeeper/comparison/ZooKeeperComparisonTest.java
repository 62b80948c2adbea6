package io.flotilla.scenarios.zookeeper.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.flotilla.scenarios.zookeeper.ZooKeeperCluster;
import io.flotilla.scenarios.zookeeper.comparison.DifferenceExamples.Example;
import io.flotilla.scenarios.zookeeper.comparison.RawDriver.Greeting;
import io.flotilla.zookeeper.gateway.TreeClient;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.GetACLRequest;
import org.apache.zookeeper.proto.GetAllChildrenNumberRequest;
import org.apache.zookeeper.proto.GetChildren2Request;
import org.apache.zookeeper.proto.GetDataRequest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/**
 * A real ZooKeeper and a cluster of three nodes get the same calls, and must answer alike.
 * {@code -Dzookeeper.seeds=300} runs more seeds, and {@code -Dzookeeper.first-seed=17} begins at another.
 *
 * <p>The tests share both trees. Those that change the root or leave different trees run last.
 *
 * <p>With linearizable reads, the sessions use all nodes. With local reads, they share a follower, so that each sees the others' writes.
 */
@Tag("slow")
@Tag("zookeeper")
@ParameterizedClass(name = "local reads: {0}")
@ValueSource(booleans = {false, true})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ZooKeeperComparisonTest {
  private static final int USUAL_SEEDS = 6;
  private static final int SEEDS = Integer.getInteger("zookeeper.seeds", USUAL_SEEDS);
  private static final int FIRST_SEED = Integer.getInteger("zookeeper.first-seed", 1);

  private static RealZooKeeper reference;
  private static ZooKeeperCluster cluster;
  private static Server zooKeeper;
  private static Server flotilla;

  @Parameter
  boolean hasLocalReads;

  @BeforeParameterizedClassInvocation
  static void startBoth(boolean hasLocalReads, @TempDir Path folder) throws Exception {
    // ZooKeeper logs each bad request with a stack trace.
    ((Logger) LoggerFactory.getLogger("org.apache.zookeeper")).setLevel(Level.OFF);
    reference = new RealZooKeeper(folder.resolve("zookeeper"));
    zooKeeper = new Server(List.of(reference.address()), reference::sweep);
    Path users = Files.writeString(folder.resolve("sasl-users"), Server.SASL_USER + ":" + Server.SASL_PASSWORD);
    cluster = ZooKeeperCluster.start(folder.resolve("flotilla"), 3,
        "flotilla.zookeeper.sasl-users=" + users, "flotilla.zookeeper.container-delay=20 ms",
        "flotilla.zookeeper.local-reads=" + (hasLocalReads ? "on" : "off"));
    InetAddress host = reference.address().getAddress();
    List<String> nodes = hasLocalReads ? List.of(follower()) : cluster.nodes().ids();
    flotilla = new Server(nodes.stream().map(id -> new InetSocketAddress(host, cluster.port(id))).toList(), () -> {});
  }

  private static String follower() {
    String leader = cluster.nodes().leader(TreeClient.GROUP);
    return cluster.nodes().ids().stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
  }

  @AfterParameterizedClassInvocation
  static void stopBoth() throws Exception {
    try (RealZooKeeper _ = reference; ZooKeeperCluster _ = cluster) {
      // This closes those that have started.
    }
  }

  @Test
  @Order(1)
  void randomFramesGetTheSameBytes() throws Exception {
    Coverage coverage = new Coverage();
    forEachSeed(seed -> {
      try (Comparison<RawDriver> both = raw("seed " + seed)) {
        new RawScript(both, reference, "/raw" + seed, seed).run();
        both.finish(coverage);
      }
    });
    assertCovers("raw frames", coverage, ExpectedCoverage.ofRawFrames());
  }

  @Test
  @Order(2)
  void randomCallsOfTheJavaClientGetTheSameAnswersAndEvents() throws Exception {
    Coverage coverage = new Coverage();
    forEachSeed(seed -> {
      String base = "/client" + seed;
      try (var both = new Comparison<>("seed " + seed, zooKeeper, flotilla,
          (server, lines) -> new ClientDriver(server, lines, base))) {
        new ClientScript(both, reference, base, seed).run();
        both.finish(coverage);
      }
    });
    assertCovers("the Java client", coverage, ExpectedCoverage.ofJavaClient());
  }

  @Test
  @Order(3)
  void theSameIdsAreValidAndMatchTheSameClients() throws Exception {
    try (Comparison<RawDriver> both = raw("ids")) {
      both.take(driver -> driver.open(0));
      both.send(0, Call.create("/ids", CreateMode.PERSISTENT));
      for (Id id : RandomValues.ODD_IDS) {
        both.send(0, Call.of(OpCode.create, new CreateRequest("/ids/a", null, List.of(new ACL(Perms.READ, id)), 0)),
            Call.of(OpCode.getACL, new GetACLRequest("/ids/a")), Call.delete("/ids/a"));
      }
      both.finish(new Coverage());
    }
  }

  @Test
  @Order(4)
  void handshakesGetTheSameBytes() throws Exception {
    try (Comparison<RawDriver> both = raw("handshakes")) {
      List<Integer> timeouts = List.of(-1, 0, 3_999, 4_001, 40_001, Integer.MAX_VALUE);
      for (int i = 0; i < timeouts.size(); i++) {
        int session = 10 + i;
        both.take(driver -> driver.connectPatiently(session, Greeting.of(timeouts.get(session - 10), session % 2 == 0)));
      }
      both.take(driver -> {
        driver.connect(0, Greeting.changed(sent -> sent.setPasswd(null)));
        driver.share(0, 1);
        driver.connect(1, Greeting.changed(sent -> sent.setReadOnly(true)));
        driver.send(0, List.of(Call.SYNC)); // The session has moved.
        driver.send(1, List.of(Call.SYNC));
        driver.end(1);
        driver.reconnect(1);
        driver.awaitClose(1);
        driver.connect(2, Greeting.changed(sent -> sent.setSessionId(Long.MAX_VALUE)));
        driver.awaitClose(2);
      });
      both.finish(new Coverage());
    }
  }

  @Test
  @Order(5)
  void aSilentSessionExpiresAlike() throws Exception {
    try (Comparison<RawDriver> both = raw("expiry")) {
      both.take(driver -> {
        driver.open(0);
        driver.send(0, List.of(Call.create("/expiry", CreateMode.PERSISTENT),
            Call.of(OpCode.addWatch, new AddWatchRequest("/expiry", 1))));
        driver.connectPatiently(1, Greeting.of(8_000, true));
        driver.send(1, List.of(Call.create("/expiry/lock", CreateMode.EPHEMERAL)));
      });
      both.awaitEnd("/expiry/lock");
      both.send(0, Call.of(OpCode.getChildren2, new GetChildren2Request("/expiry", false)));
      both.take(driver -> {
        driver.reconnect(1);
        driver.awaitClose(1);
      });
      both.finish(new Coverage());
    }
  }

  @Test
  @Order(6)
  void theBuiltInZnodesChangeAlike() throws Exception {
    try (Comparison<RawDriver> both = raw("built-in znodes")) {
      both.take(driver -> driver.open(0));
      both.send(0, Call.of(OpCode.addWatch, new AddWatchRequest("/", 0)),
          Call.of(OpCode.addWatch, new AddWatchRequest("/", 1)),
          Call.of(OpCode.getAllChildrenNumber, new GetAllChildrenNumberRequest("/")));
      for (String path : List.of("", "/", "/zookeeper", "/zookeeper/quota", "/zookeeper/config")) {
        String child = path.replaceAll("/$", "") + "/child";
        for (Call call : List.of(Call.of(OpCode.getData, new GetDataRequest(path, true)),
            Call.of(OpCode.getACL, new GetACLRequest(path)), Call.setData(path),
            Call.create(path, CreateMode.PERSISTENT), Call.create(path, CreateMode.PERSISTENT_SEQUENTIAL),
            Call.create(child, CreateMode.PERSISTENT), Call.delete(child), Call.delete(path),
            Call.of(OpCode.getChildren2, new GetChildren2Request(path, false)))) {
          both.send(0, call);
        }
      }
      both.finish(new Coverage());
    }
  }

  /** See {@link Difference#NULL_FIELDS} for the other calls. */
  @Test
  @Order(7)
  void nullPathsAndAclsAreRefusedAlike() throws Exception {
    try (Comparison<RawDriver> both = raw("null fields")) {
      both.take(driver -> driver.open(0));
      both.send(0, Call.create(null, CreateMode.PERSISTENT), Call.createWithTtl(null, 1), Call.delete(null),
          Call.multi(OpCode.multi, List.of(Call.setData(null))),
          Call.of(OpCode.create, new CreateRequest("/null", null, null, 0)));
      for (int opcode : List.of(OpCode.exists, OpCode.getData, OpCode.getACL, OpCode.getChildren, OpCode.getChildren2)) {
        both.send(0, Call.of(opcode, new GetDataRequest(null, false)));
      }
      both.finish(new Coverage());
    }
  }

  @Test
  @Order(8)
  void multisOfManyOperationsGetTheSameBytes() throws Exception {
    List<String> paths = IntStream.range(0, 10_500).mapToObj(number -> "/many/" + number).toList();
    try (Comparison<RawDriver> both = raw("many operations")) {
      both.take(driver -> driver.open(0));
      both.send(0, Call.create("/many", CreateMode.PERSISTENT));
      both.send(0, Call.multi(OpCode.multi, paths.stream().map(path -> Call.create(path, CreateMode.PERSISTENT)).toList()));
      both.send(0, Call.multi(OpCode.multiRead,
          paths.stream().map(path -> Call.of(OpCode.getData, new GetDataRequest(path, false))).toList()));
      Call deletes = Call.multi(OpCode.multi, paths.stream().map(Call::delete).toList());
      both.send(0, deletes, deletes, Call.delete("/many"));
      both.finish(new Coverage());
    }
  }

  @ParameterizedTest
  @Order(9)
  @FieldSource("io.flotilla.scenarios.zookeeper.comparison.DifferenceExamples#ALL")
  void aListedDifferenceExists(Example example) throws Exception {
    String atZooKeeper = example.transcriptAt(zooKeeper);
    String atFlotilla = example.transcriptAt(flotilla);

    assertThat(atZooKeeper).contains(example.atZooKeeper());
    assertThat(atFlotilla).contains(example.atFlotilla()).doesNotContain(example.atZooKeeper());
  }

  private static Comparison<RawDriver> raw(String name) {
    return new Comparison<>(name, zooKeeper, flotilla, RawDriver::new);
  }

  /**
   * Each seed has its own subtree and sessions. So several can run at a time, and their writes lie between each
   * other's.
   */
  private static void forEachSeed(ThrowingConsumer<Integer> run) {
    try (ExecutorService threads = Executors.newFixedThreadPool(USUAL_SEEDS)) {
      List<Future<?>> runs = IntStream.range(FIRST_SEED, FIRST_SEED + SEEDS)
          .<Future<?>>mapToObj(seed -> threads.submit(() -> assertDoesNotThrow(() -> run.accept(seed), "seed " + seed)))
          .toList();
      assertAll(runs.stream().map(finished -> finished::get));
    }
  }

  /** Fewer seeds, as for a replay, cannot cover everything. */
  private static void assertCovers(String driver, Coverage coverage, List<String> expected) {
    System.out.printf("%d seeds with %s: %s were equal%n", SEEDS, driver, coverage);
    if (SEEDS >= USUAL_SEEDS) {
      assertThat(expected.stream().filter(fact -> !coverage.has(fact))).as("not compared with " + driver).isEmpty();
    }
  }
}
