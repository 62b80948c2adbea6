package io.flotilla.scenarios.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.embedded.FlotillaNode;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.etcd.gateway.Replicas;
import io.flotilla.etcd.wire.Method;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.RoleReason;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.NodeProcess;
import io.flotilla.scenarios.disk.FreezableDisk;
import io.flotilla.scenarios.disk.SmallDisk;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What the probes of all ports and the operators' tools say about a node that runs, but is stalled or full. */
@Tag("slow")
@Tag("etcd")
class SickNodeTest {
  private static final String STALLED = "the disk is stalled";
  private static final String TO_N1 = "{\"node\":\"n1\"}";
  private static final long N1 = Replicas.memberIdOf("n1");
  private static final Pattern ROLE_CHANGE = Pattern.compile("(?<replica>\\S+) t\\d+ is (?<role>\\S+), leader .*");

  @TempDir
  private Path folder;
  private final List<NodeProcess> nodes = new ArrayList<>();
  private final int etcdPort = LocalCluster.freePorts(1);
  private final int zooKeeperPort = LocalCluster.freePorts(1);
  private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @AfterEach
  void stop() {
    nodes.forEach(NodeProcess::close);
    http.shutdownNow();
  }

  @Test
  void aNodeWithAFrozenDiskStepsAsideSaysSoAndReturns() throws Exception {
    try (FreezableDisk disk = FreezableDisk.mount(folder.resolve("disk")); GrpcClient etcd = new GrpcClient(etcdPort)) {
      NodeProcess n1 = addNode();
      NodeProcess n2 = addNode();
      NodeProcess n3 = addNode();
      n1.startAfter(disk.enter(), "disk/n1", config() + ports());
      n2.start("n2", config());
      n3.start("n3", config());
      nodes.forEach(NodeProcess::awaitReady);
      GrpcClient.OpenCall health = etcd.open(Method.HEALTH_WATCH).send("{}");
      awaitServing(health, "SERVING");
      List.of("g1", EtcdGroup.ID, "meta").forEach(group -> n2.expect("POST", "/v1/groups/" + group + "/leader", TO_N1));

      for (String role : List.of("leader", "follower")) {
        disk.freeze();
        n1.awaitRefusal(STALLED);
        awaitServing(health, "NOT_SERVING");
        Await.until("others lead all groups", () -> n2.json("GET", "/v1/groups", "").path("groups").valueStream()
            .allMatch(group -> group.path("leader").asString().matches("n[23]")));
        nodes.forEach(node -> node.expect("PUT", "/v1/kv/frozen", role));
        expectStalledProbes(n1);
        expectWarnedOperators(n2, n3);
        Await.until("move-leader is refused", () ->
            etcd.call(Method.MOVE_LEADER, "{'targetID':'" + N1 + "'}").toString().contains(STALLED));
        awaitStatus(role.equals("leader") ? n1 : n2, 1, "n1: " + STALLED, "Do not stop n2 or n3.");

        disk.thaw();
        n1.awaitReady();
        awaitServing(health, "SERVING");
        awaitProbe("/health", "200");
      }
      assertThat(endsOfLeadership(n1)).anyMatch(line -> line.contains(RoleReason.STALLED.clause()));
      awaitStatus(n3, 0, "You can lose any one node.");
      awaitText(n3, "/v1/cluster/history", "because its disk or state machine was stalled");
      awaitText(n3, "/v1/cluster/history", "n1: the disk works again");
      n2.kill();
      n1.expect("PUT", "/v1/kv/thawed", "needs the disk of n1");
    }
  }

  @Test
  void noLeaderStepsAsideIfAllDisksAreEquallySlow() throws Exception {
    try (FreezableDisk disk = FreezableDisk.mount(folder.resolve("disk"))) {
      NodeProcess n1 = addNode();
      addNode();
      addNode();
      for (int i = 0; i < nodes.size(); i++) {
        nodes.get(i).startAfter(disk.enter(), "disk/n" + (i + 1), config());
      }
      nodes.forEach(NodeProcess::awaitReady);

      for (int round = 0; round < 3; round++) {
        disk.freeze();
        assertThat(n1.send("PUT", "/v1/kv/slow", "waits").statusCode()).isGreaterThan(500);
        nodes.forEach(node -> node.awaitRefusal(STALLED));
        disk.thaw();
        nodes.forEach(NodeProcess::awaitReady);
      }

      n1.expect("PUT", "/v1/kv/slow", "written");
      for (NodeProcess node : nodes) {
        assertThat(node.log()).contains("works again");
        assertThat(endsOfLeadership(node)).noneMatch(line -> line.contains(RoleReason.STALLED.clause()));
      }
    }
  }

  /** A stalled candidate gives up for the same reason as a leader. On a busy machine, an election can begin at any time. */
  private static List<String> endsOfLeadership(NodeProcess node) throws IOException {
    Set<String> leaders = new HashSet<>();
    List<String> ends = new ArrayList<>();
    for (MatchResult change : ROLE_CHANGE.matcher(node.log()).results().toList()) {
      if (change.group("role").equals("leader")) {
        leaders.add(change.group("replica"));
      } else if (leaders.remove(change.group("replica"))) {
        ends.add(change.group());
      }
    }
    return ends;
  }

  private void expectStalledProbes(NodeProcess n1) throws Exception {
    assertThat(n1.send("GET", "/livez", "").statusCode()).isEqualTo(200);
    assertThat(n1.send("GET", "/readyz/traffic", "").body()).contains(STALLED).doesNotContain("catching up");
    assertThat(probe("/livez")).startsWith("200");
    assertThat(probe("/readyz")).startsWith("503").contains(STALLED);
    assertThat(probe("/health")).startsWith("503").contains(STALLED);
    assertThat(ask("ruok")).isEqualTo("imok");
    assertThat(ask("srvr")).contains("not currently serving");
    awaitText(n1, "/metrics", "flotilla_node_condition{condition=\"stalled_disk\"} 1");
  }

  private static void expectWarnedOperators(NodeProcess n2, NodeProcess n3) {
    Await.until("a transfer is refused", () -> n2.send("POST", "/v1/groups/g1/leader", TO_N1).body().contains("n1 cannot lead g1: " + STALLED));
    Await.until("the planner needs n3", () -> (n2.expect("GET", "/metrics", "") + n3.expect("GET", "/metrics", "")).lines()
        .anyMatch(line -> line.matches("flotilla_node_needed.node=\"n3\". [1-9].*")));
  }

  @Test
  void aFullStoreHasAnAlarmUntilKeysAreDeleted() throws Exception {
    NodeProcess n1 = addNode();
    n1.start("n1", config() + ports() + "flotilla { raft.max-state-size = 4 MiB, kv { records-in-memory = all, history-size = 0 } }");
    n1.awaitReady();
    String disarm = "{'action':'DEACTIVATE','alarm':'NOSPACE','memberID':'" + N1 + "'}";
    try (GrpcClient etcd = new GrpcClient(etcdPort)) {
      List<String> paths = new ArrayList<>();
      Await.until("the store is full", () -> {
        paths.add("/v1/kv/key" + paths.size());
        return n1.send("PUT", paths.getLast(), "x".repeat(200_000)).body().contains("size limit");
      });
      awaitProbe("/health", "503 {\"health\":\"false\",\"reason\":\"ALARM NOSPACE\"}");
      List.of("/health?exclude=NOSPACE", "/health?serializable=true", "/livez", "/readyz").forEach(path -> awaitProbe(path, "200"));
      List.of("/livez", "/readyz", "/readyz/traffic").forEach(path -> n1.expect("GET", path, ""));
      assertThat(etcd.call(Method.ALARM, "{}").path("alarms").toString()).contains("NOSPACE", Long.toString(N1));
      assertThat(etcd.call(Method.STATUS, "{}").path("errors")).map(JsonNode::asString).contains("memberID:" + N1 + " alarm:NOSPACE ");
      assertThat(etcd.call(Method.ALARM, disarm).toString()).contains("still full");
      awaitStatus(n1, 1, "n1: the store is full.");
      Await.until("a warning", () -> n1.log().lines().anyMatch(line -> line.matches(".*WARN.*the store is full.*")));

      paths.forEach(path -> Await.until("the key is gone", () -> n1.send("DELETE", path, "").statusCode() < 500));
      awaitProbe("/health", "200");
      assertThat(etcd.call(Method.ALARM, "{}").path("alarms")).isEmpty();
      assertThat(etcd.call(Method.ALARM, disarm).has("header")).isTrue();
    }
  }

  /** From version 3.5 on, etcdctl's check of health also reads the list of alarms. */
  @Test
  void oneFullDiskLeavesTheOtherNodesHealthy() throws Exception {
    EtcdPrograms.assumeEtcd();
    int healthyPort = LocalCluster.freePorts(1);
    try (SmallDisk disk = SmallDisk.mount(folder.resolve("disk"), 300); GrpcClient full = new GrpcClient(etcdPort);
        GrpcClient healthy = new GrpcClient(healthyPort)) {
      NodeProcess n1 = addNode();
      NodeProcess n2 = addNode();
      NodeProcess n3 = addNode();
      n1.startAfter(disk.enter(), "disk/n1", config() + ports());
      n2.start("n2", config() + "flotilla.etcd.port = " + healthyPort);
      n3.start("n3", config());
      nodes.forEach(NodeProcess::awaitReady);

      // The node needs 30 MiB. It reclaims 18 MiB at once, which RocksDB has preallocated for its log.
      disk.occupy(disk.freeBytes() - (4 << 20));
      Await.until("n1 has its alarm", () -> full.call(Method.ALARM, "{}").toString().contains("NOSPACE"));
      awaitText(n2, "/v1/cluster", "full_disk");
      Cli.Result result = EtcdPrograms.script(folder, "127.0.0.1:" + healthyPort, "etcdctl put a 1 && etcdctl endpoint health");
      assertThat(result.status()).as(result.err()).isZero();
      assertThat(healthy.call(Method.ALARM, "{}").path("alarms")).isEmpty();
      Cli.until(answer -> answer.status() == 0, folder, "nodes", "ok-to-stop", "n1", "--endpoint", n2.url());
      assertThat(Cli.run(folder, "nodes", "ok-to-stop", "n2", "--endpoint", n2.url()).err()).contains("n2 is needed for writes to ");

      n3.kill();
      Await.until("n2 lists the alarm that now stops writes",
          () -> healthy.call(Method.ALARM, "{}").path("alarms").toString().contains(Long.toString(N1)));
    }
  }

  @Test
  void aHungStateMachineFailsEachProbeOfLiveness() throws Exception {
    int httpPort = LocalCluster.freePorts(2);
    CountDownLatch release = new CountDownLatch(1);
    Config config = ConfigFactory.parseString(ports() + """
        flotilla { persistence.directory = "%s", http { enabled = on, port = %d }, remoting.port = %d }
        flotilla.raft { stall-timeout = 1 s, max-state-size = 64 MiB }
        """.formatted(folder.resolve("data"), httpPort, httpPort + 1));
    try (FlotillaNode node = FlotillaNode.builder(config).machine("hung", () -> new HangingMachine(release))
        .startTimeout(Await.LIMIT).start(); NodeProcess rest = new NodeProcess(folder, "n1", httpPort)) {
      try {
        node.awaitReady(Await.LIMIT);
        var _ = node.group("hung").propose(new byte[1]);
        Await.until("the machine is stalled", () -> rest.send("GET", "/readyz", "").body().contains("hung_1 is stalled"));

        Await.until("the node is not alive", () -> rest.send("GET", "/livez", "").statusCode() == 503);
        assertThat(rest.send("GET", "/livez", "").body()).contains("the state machine of hung_1 hangs");
        assertThat(probe("/livez")).startsWith("503").contains("hung_1 hangs");
        assertThat(ask("ruok")).isEmpty();
      } finally {
        release.countDown();
      }
      rest.expect("GET", "/livez", "");
    }
  }

  private record HangingMachine(CountDownLatch release) implements StateMachine {
    @Override
    public byte[] apply(long index, long timeMillis, byte[] command) {
      try {
        release.await();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      return command;
    }

    @Override
    public Optional<byte[]> query(byte[] query) {
      return Optional.of(query);
    }

    @Override
    public SnapshotContent snapshot() {
      return _ -> { };
    }

    @Override
    public void restore(InputStream content) {}

    @Override
    public long sizeBytes() {
      return 0;
    }
  }

  private NodeProcess addNode() {
    nodes.add(new NodeProcess(folder, "n" + (nodes.size() + 1), LocalCluster.freePorts(2)));
    return nodes.getLast();
  }

  private String config() {
    return NodeProcess.listed("initial-nodes", nodes) + "flotilla.cluster.balance = off\n";
  }

  private String ports() {
    return "flotilla { etcd.port = %d, zookeeper.port = %d }%n".formatted(etcdPort, zooKeeperPort);
  }

  private void awaitStatus(NodeProcess asked, int exitStatus, String... lines) {
    Cli.until(result -> result.status() == exitStatus && Arrays.stream(lines).allMatch(result.out()::contains),
        folder, "status", "--endpoint", asked.url());
  }

  private static void awaitText(NodeProcess node, String path, String text) {
    Await.until(path + " has " + text, () -> node.expect("GET", path, "").contains(text));
  }

  private static void awaitServing(GrpcClient.OpenCall health, String status) {
    Await.until("gRPC's health is " + status, () -> health.next().path("status").asString().equals(status));
  }

  private void awaitProbe(String path, String start) {
    Await.until(path + " gives " + start, () -> probe(path).startsWith(start));
  }

  private String probe(String path) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + etcdPort + path)).timeout(Await.LIMIT).build();
    HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
    return answer.statusCode() + " " + answer.body();
  }

  private String ask(String word) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), zooKeeperPort)) {
      socket.setSoTimeout((int) Await.LIMIT.toMillis());
      socket.getOutputStream().write(word.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
