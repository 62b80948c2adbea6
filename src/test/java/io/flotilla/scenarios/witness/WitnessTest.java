package io.flotilla.scenarios.witness;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.cli.common.LocalNode;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.files.FilesCluster;
import io.flotilla.scenarios.zookeeper.ZooKeeperCluster;
import io.flotilla.tls.LocalCertificate;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The failures of two data nodes and a witness. All data contains a marker, which must never reach the witness. */
@Tag("slow")
@Tag("consensus")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs the loopback address " + Links.BEHIND)
class WitnessTest {
  private static final String WITNESS = "n3.witness";
  private static final List<String> DATA_NODES = List.of("n1", "n2");

  /** It has no repeated part, so its first occurrence survives compression. */
  private static final String MARKER = "qZ7xK2vJ9wY4";
  private static final Links LINKS = new Links();

  @TempDir
  private static Path folder;
  private static FilesCluster files;
  private static LocalCluster cluster;
  private static int zooKeeperPort;

  private final List<String> written = new ArrayList<>();
  private String leader;
  private String standby;

  @BeforeAll
  static void start() throws IOException {
    zooKeeperPort = LocalCluster.freePorts(4);
    int chunkPort = zooKeeperPort + 2;
    LINKS.forward(chunkPort);
    LINKS.forward(chunkPort + 1);
    Path data = folder.resolve("data");
    CompletableFuture<FilesCluster> starting = CompletableFuture.supplyAsync(() -> FilesCluster.start(data, 2, "--witness",
        "--zones=a,b,c", "--zookeeper-port=" + zooKeeperPort, "flotilla.remoting.bind-host=" + Links.BEHIND,
        "flotilla.mapreduce.shuffle.bind-host=127.0.0.1", "flotilla.files.chunks.port=" + chunkPort, "flotilla.cluster.balance=off",
        "flotilla.raft.election-timeout-min=1500ms", "flotilla.raft.election-timeout-max=2500ms", // A busy machine must not change the leader.
        "flotilla.raft.snapshot-after-entries=20", "flotilla.raft.retain-log-size=0", "flotilla.raft.log-cache-size=0"),
        Thread::startVirtualThread);
    try {
      Await.until("the ports are chosen", () -> starting.isDone() || ClusterPlan.read(data).isPresent());
      for (ClusterPlan.Node node : ClusterPlan.read(data).map(ClusterPlan::nodes).orElse(List.of())) {
        LINKS.tap(node.id(), node.remotingPort(), data.resolve(LocalCertificate.FILE));
      }
    } finally {
      files = starting.join();
      cluster = files.nodes();
    }
  }

  @AfterAll
  static void stop() throws IOException {
    LINKS.close();
    if (cluster != null) {
      cluster.close();
    }
  }

  @BeforeEach
  void beginWithAReadyCluster() {
    heal();
    write("n1");
    awaitFailover("n1", "ready");
    leader = cluster.leader("g1");
    standby = leader.equals("n1") ? "n2" : "n1";
  }

  @AfterEach
  void nothingIsLostAndTheWitnessHasSeenNothing() {
    heal();
    written.forEach(path -> assertValue(standby, path));
    assertOnlyDataNodesHave(MARKER);
  }

  @Test
  void writesGoOnWithoutTheWitnessWhichThenCatchesUpByASnapshot() {
    cluster.kill(WITNESS);
    Await.until("the witness is missed", () -> json(leader, "/v1/cluster").findValuesAsString("state").contains("unreachable"));
    long snapshots = snapshotsOfWitness();
    long known = cluster.replicaNumber("g1", leader, "lastIndex");
    write(leader);
    Await.until("a snapshot at the leader", () -> {
      for (int i = 0; i < 50; i++) { // Writes with a false condition let the log outgrow the state, which a snapshot waits for.
        cluster.sendJson(leader, "PUT", "/v1/kv/absent?version=7", MARKER.repeat(1_000));
      }
      return cluster.replicaNumber("g1", leader, "snapshotIndex") > known + 20;
    });

    cluster.restart(WITNESS);
    Await.until("the witness has installed a snapshot", () -> snapshotsOfWitness() > snapshots);
    cluster.awaitCaughtUp("g1", WITNESS);
  }

  @Test
  void theStandbyTakesOverFromALeaderThatWasReady() {
    cluster.kill(leader);

    assertValue(standby, written.getFirst());
    write(standby);
    assertThat(awaitFailover(standby, "waiting").path("leader").asString()).isEqualTo(standby);
  }

  @Test
  void withoutTheirLinkTheLeaderGoesOnAndTheOtherNodeIsRefused() throws IOException {
    LINKS.setCut(true);

    String path = write(leader);
    assertThat(cluster.get(standby, path).statusCode()).isEqualTo(503);
    assertThat(awaitFailover(WITNESS, "waiting").path("leader").asString()).isEqualTo(leader);
  }

  @Test
  void theLeaderGoesOnWithoutTheStandbyWhichThenCannotReplaceIt() throws IOException {
    cluster.kill(standby);
    String path = write(leader);
    awaitFailover(leader, "waiting");
    Await.until("the metric", () -> cluster.get(leader, "/metrics").body().contains("failover_waiting{group=\"g1\"} 1"));

    cluster.kill(leader);
    cluster.restart(standby);
    Await.until("the standby asks for votes", () -> cluster.get(standby, "/livez").statusCode() == 200
        && json(WITNESS, "/v1/groups/g1").findValuesAsString("role").contains("pre-candidate"));
    assertThat(cluster.get(standby, path).statusCode()).isEqualTo(503);
  }

  @Test
  void znodesObjectsSecretsAndJobsStayOnTheDataNodes() throws Exception {
    ZooKeeper tree = ZooKeeperCluster.connect("127.0.0.1:" + zooKeeperPort, _ -> {});
    tree.create("/" + MARKER, ("znode" + MARKER + ".").getBytes(StandardCharsets.UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    tree.close();
    try (S3Client s3 = files.client("n1")) {
      s3.createBucket(bucket -> bucket.bucket("books"));
      s3.putObject(put -> put.bucket("books").key("text"), RequestBody.fromString((MARKER + " is a word\n").repeat(10_000)));
    }
    String job = cluster.expect(202, "POST", "/v1/mapreduce/jobs",
        "{'job':'wordcount','input':['s3://books/text'],'output':'s3://books/counts'}").path("id").asString();

    Await.until("the job has succeeded", () -> json(WITNESS, "/v1/mapreduce/jobs/" + job).path("state").asString().equals("succeeded"));
    assertThat(cluster.expect(200, "GET", "/v1/files", "").path("shortChains").asInt(-1)).isZero();
    assertThat(cluster.get(WITNESS, "/metrics").body()).contains("flotilla_raft_term").doesNotContain("flotilla_zookeeper_znodes");
    assertOnlyDataNodesHave("znode" + MARKER);
    assertOnlyDataNodesHave(files.key().secretAccessKey().substring(0, MARKER.length()));
  }

  @Test
  void theWitnessForwardsRequestsAndIsShownAsOne() throws Exception {
    cluster.complete(WITNESS, "PUT", "/v1/kv/open", "no secret");
    Await.until("a stale read", () -> cluster.get(WITNESS, "/v1/kv/open?consistency=stale").body().equals("no secret"));

    assertThat(cluster.expect(200, "GET", "/v1/nodes/" + WITNESS, "").path("witness").asBoolean()).isTrue();
    JsonNode all = cluster.expect(200, "GET", "/v1/cluster", "");
    assertThat(all.findParents("witness")).extracting(node -> node.path("zone").asString()).containsExactly("c");
    assertThat(all.findValues("voters")).hasSize(4).allMatch(voters -> voters.toString().contains(WITNESS));
    Cli.until(status -> status.out().matches("(?s).*FAILOVER.*ready.*"), folder, "status", "--endpoint", cluster.url(WITNESS).toString());
  }

  @Test
  void aWitnessCannotTakeThePlaceOfADataNode() throws IOException {
    cluster.expect(400, "POST", "/v1/groups/g1/leader", "{'node':'n3.witness'}");
    cluster.expect(400, "PUT", "/v1/groups/g1/members", "{'voters':['n1','n3.witness']}");
    cluster.expect(400, "PUT", "/v1/groups/g1/members", "{'voters':['n1','n2'],'learners':['n3.witness']}");
    cluster.expect(400, "PUT", "/v1/groups/g1/members", "{'voters':['n1','n2','n3.witness','n4.witness']}");
    cluster.expect(400, "POST", "/v1/groups", "{'id':'g2.witness'}");

    assertThat(json(leader, "/v1/groups/g1").path("voters")).hasSize(3);
  }

  private static void heal() {
    LINKS.setCut(false);
    cluster.restart(cluster.ids().stream().filter(id -> !cluster.aliveIds().contains(id)).toList());
    cluster.awaitReady(cluster.ids());
    Await.until("all groups are ready", () -> Collections.frequency(json("n1", "/v1/groups").findValuesAsString("failover"), "ready") == 4);
  }

  /** Returns the path of a new key. The path is also its value. */
  private String write(String node) {
    String path = "/v1/kv/" + MARKER + UUID.randomUUID();
    cluster.complete(node, "PUT", path, path);
    written.add(path);
    return path;
  }

  private static void assertValue(String node, String path) {
    HttpResponse<String> answer = Await.value(path, () -> Optional.of(cluster.get(node, path)).filter(read -> read.statusCode() < 500));
    assertThat(answer.body()).isEqualTo(path);
  }

  private static JsonNode awaitFailover(String asked, String state) {
    return Await.value("a failover that is " + state,
        () -> Optional.of(json(asked, "/v1/groups/g1")).filter(group -> group.path("failover").asString().equals(state)));
  }

  private static JsonNode json(String node, String path) throws IOException {
    return new ObjectMapper().readTree(cluster.get(node, path).body());
  }

  private static long snapshotsOfWitness() {
    return Await.value("the witness's log", () -> Optional.of(Files.readAllLines(LocalNode.logFile(cluster.folder(), WITNESS))))
        .stream().filter(line -> line.matches(".*/g1 .*nstall.* snapshot.*")).count();
  }

  private static void assertOnlyDataNodesHave(String text) {
    assertThat(DATA_NODES).anyMatch(node -> LINKS.hasReceived(node, text)).allMatch(node -> hasStored(node, text));
    assertThat(LINKS.hasReceived(WITNESS, text)).as("%s has reached the witness's port", text).isFalse();
    assertThat(hasStored(WITNESS, text)).as("%s is in the witness's folder", text).isFalse();
  }

  /** Begins again if the node deletes a file meanwhile. */
  private static boolean hasStored(String node, String text) {
    return Await.value("the files of " + node, () -> {
      try (Stream<Path> paths = Files.walk(cluster.folder().resolve(node))) {
        for (Path file : paths.filter(Files::isRegularFile).toList()) {
          if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
            return Optional.of(true);
          }
        }
        return Optional.of(false);
      }
    });
  }
}
