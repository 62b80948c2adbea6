package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.codec.Level;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.EqualReplicas;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.NodeProcess;
import io.flotilla.scenarios.cluster.Release;
import io.flotilla.scenarios.traffic.CheckedThinWork;
import io.flotilla.scenarios.traffic.CheckedWork;
import io.flotilla.scenarios.traffic.WorkProcess;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Three nodes of a release get today's version, while the Java clients of that release check their work. */
@Tag("slow")
@Tag("release")
class RollingUpgradeTest {
  /** A node that was down needs a snapshot from a node that may have the other version. */
  private static final String SETTINGS = """
      flotilla.cluster.groups = 2
      flotilla.raft { snapshot-after-size = 400 KiB, retain-log-size = 0, log-cache-size = 0 }
      """;
  private static final int FILLER_BYTES = 500_000;
  private static final long UNREACHED_VERSION = 1_000_000_000;

  @TempDir
  private Path folder;
  private Release release;
  private List<NodeProcess> nodes = List.of();
  private String config;
  private final List<WorkProcess> clients = new ArrayList<>();

  @AfterEach
  void stop() {
    clients.forEach(WorkProcess::close);
    nodes.forEach(NodeProcess::close);
  }

  @Test
  void fromTheFloorNoOperationIsLostAndTheOldClientsKeepWorking() throws IOException, InterruptedException {
    startOldCluster(Level.FLOOR);
    NodeProcess n1 = nodes.get(0);
    NodeProcess n2 = nodes.get(1);
    NodeProcess n3 = nodes.get(2);
    startOldClients();

    restartWithNewProgram(n2);
    assertThatTheFormerLevelIsInForce(n2);
    restartWithNewProgram(n1);
    Cli.Result refused = upgrade("finish");
    assertThat(refused.status()).isEqualTo(1);
    assertThat(refused.err()).contains("n3 runs an older version; upgrade it, or drain and remove it");
    n1.awaitStates(Map.of("n1", "up", "n2", "up", "n3", "up"));
    restartWithNewProgram(n3);

    n2.stop();
    awaitWork();
    forceSnapshots(n2);
    n2.start(release, "n2", config);
    n2.awaitReady();
    assertThat(n2.log()).contains("installed its leader's snapshot");
    restartWithNewProgram(n1); // Meanwhile the old program is needed for each write, with data that the new one has written.
    restartWithNewProgram(n2);

    Cli.until(result -> result.out().contains("The nodes talk over links."), folder, "status", "--endpoint", n1.url());
    Await.until("the last step is offered", () -> upgrade().out().contains("Next: run: flotilla upgrade finish"));
    Await.until("finish succeeds", () -> upgrade("finish").out().contains("The cluster is at level %d.".formatted(Level.HIGHEST)));
    assertThat(n1.json("GET", "/v1/cluster/upgrade", "").findValuesAsString("level")).containsOnly(Integer.toString(Level.HIGHEST));
    EqualReplicas.assertAt(n2);
    for (NodeProcess node : nodes) { // In the end, the client has no node left that it has not seen stop.
      restartWithNewProgram(node);
    }
    verifyWork();
    assertThatTheOldProgramIsRefused(n3);
  }

  @Test
  void belowTheFloorTheFirstNewNodeStaysUnreadyAndCanGoBack() throws IOException, InterruptedException {
    startOldCluster(Level.FLOOR - 1);
    NodeProcess n1 = nodes.get(0);
    NodeProcess n2 = nodes.get(1);
    startOldClients();

    n2.stop();
    forceSnapshots(n2);
    n2.start("n2", config);
    n2.awaitUnready("n1 runs an older version", "n3 runs an older version");
    awaitWork();
    forceSnapshots(n2);
    n2.awaitUnready("n1 runs an older version");

    n2.stop();
    n2.start(release, "n2", config);
    n2.awaitReady();
    n1.stop(); // Now n2 is needed for each write.
    awaitWork();
    n1.start(release, "n1", config);
    n1.awaitReady();
    verifyWork();
    assertThat(n2.json("GET", "/v1/cluster/upgrade", "").findValues("folderLevel")).map(JsonNode::asInt).containsOnly(Level.FLOOR - 1);
  }

  private void assertThatTheFormerLevelIsInForce(NodeProcess upgraded) throws IOException, InterruptedException {
    assertThat(upgrade().out()).containsPattern("n1 +1\\.5\\.0 +7").contains("at level 7", "n1 runs an older version");
    Cli.Result refused = upgrade("finish");
    assertThat(refused.status()).isEqualTo(1);
    assertThat(refused.err()).contains("n1 runs an older version");
    Cli.until(result -> result.status() == 0, folder, "kv", "add", "visits", "1", "--endpoint", upgraded.url());
    upgraded.expect("GET", "/v1/backup/parts", "");
  }

  private void verifyWork() throws IOException {
    for (WorkProcess client : clients) {
      client.verify();
    }
    Await.until("all replicas are equal", () -> {
      List<String> first = ownRecords(nodes.getFirst());
      return first.equals(ownRecords(nodes.get(1))) && first.equals(ownRecords(nodes.get(2)));
    });
    EqualReplicas.assertAt(nodes.getFirst());
  }

  private void startOldCluster(int level) throws IOException, InterruptedException {
    release = Release.ofLevel(level);
    int port = LocalCluster.freePorts(6);
    nodes = IntStream.range(0, 3).mapToObj(i -> new NodeProcess(folder, "n" + (i + 1), port + 2 * i)).toList();
    config = SETTINGS + NodeProcess.listed("initial-nodes", nodes);
    for (NodeProcess node : nodes) {
      node.start(release, node.id(), config);
    }
    nodes.forEach(NodeProcess::awaitReady);
    Await.until("the cluster has reached its level", () -> nodes.getFirst().json("GET", "/v1/cluster/upgrade", "").path("finished").asBoolean());
    nodes.getFirst().expect("POST", "/v1/shards/s1/split", "{\"at\":\"account/10\"}");
    Await.until("both groups have accounts",
        () -> Set.copyOf(nodes.getFirst().json("GET", "/v1/shards", "").findValuesAsString("group")).size() == 2);
  }

  private void startOldClients() throws IOException {
    List<String> addresses = nodes.stream().map(NodeProcess::address).toList();
    clients.add(new WorkProcess(CheckedWork.class, release.clientClassPath(), addresses, folder));
    List<String> urls = nodes.stream().map(NodeProcess::url).toList();
    clients.add(new WorkProcess(CheckedThinWork.class, release.thinClientJar().toString(), urls, folder));
    awaitWork();
  }

  private void restartWithNewProgram(NodeProcess node) throws IOException {
    node.stop();
    awaitWork();
    forceSnapshots(node);
    node.start(node.id(), config);
    node.awaitReady();
    awaitWork();
  }

  /** Fills the logs with large writes whose condition fails, until the running replicas have taken new snapshots. */
  private void forceSnapshots(NodeProcess stopped) throws IOException {
    NodeProcess running = nodes.get(stopped == nodes.getFirst() ? 1 : 0);
    Map<String, Long> applied = indexes(running, "lastApplied", Math::max);
    Await.until("new snapshots", () -> {
      for (String key : keyOfEachGroup(running)) {
        running.send("PUT", "/v1/kv/%s?version=%d".formatted(key, UNREACHED_VERSION), "x".repeat(FILLER_BYTES));
      }
      Map<String, Long> snapshots = indexes(running, "snapshotIndex", Math::min);
      return Stream.of("g1", "g2").allMatch(group -> snapshots.get(group) > applied.getOrDefault(group, 0L));
    });
  }

  /** Encoded for a path. The keys cannot be fixed, because the planner splits and moves shards as the client adds receipts. */
  private static Collection<String> keyOfEachGroup(NodeProcess asked) throws IOException {
    Map<String, String> byGroup = new TreeMap<>();
    for (JsonNode shard : asked.json("GET", "/v1/shards", "").path("shards")) {
      String start = shard.path("start").asString("");
      byGroup.put(shard.path("group").asString(), start.isEmpty() ? "a" : URLEncoder.encode(start, StandardCharsets.UTF_8));
    }
    return byGroup.values();
  }

  /** By group, one number from those of the replicas that answer. */
  private static Map<String, Long> indexes(NodeProcess asked, String field, BinaryOperator<Long> choose) throws IOException {
    Map<String, Long> byGroup = new TreeMap<>();
    for (JsonNode group : asked.json("GET", "/v1/groups", "").path("groups")) {
      group.path("replicas").forEach(replica -> byGroup.merge(group.path("id").asString(), replica.path(field).asLong(), choose));
    }
    return byGroup;
  }

  private void awaitWork() throws IOException {
    for (WorkProcess client : clients) {
      client.awaitWork();
    }
  }

  /** The value and the revision of each account and of the counter, as the node's own replicas have them. */
  private static List<String> ownRecords(NodeProcess node) throws IOException, InterruptedException {
    List<String> records = new ArrayList<>();
    for (String key : CheckedWork.keys()) {
      HttpResponse<String> read = node.send("GET", "/v1/kv/%s?consistency=stale".formatted(URLEncoder.encode(key, StandardCharsets.UTF_8)), "");
      records.add("%s at %s".formatted(read.body(), read.headers().firstValue("ETag").orElseThrow()));
    }
    return records;
  }

  private void assertThatTheOldProgramIsRefused(NodeProcess node) throws IOException, InterruptedException {
    node.stop();
    node.start(release, node.id(), config);
    assertThat(node.awaitExit()).isEqualTo(1);
    assertThat(node.log()).contains("its format is " + (Level.HIGHEST + 1));

    node.start(release, "empty", config);
    Await.until("the registry refuses the old node", () -> node.log().contains("an older version cannot join"));
    node.awaitRefusal();
  }

  /** Upgraded nodes before it refuse the command for lack of their tokens, so the command must go on to this one. */
  private NodeProcess tokenHolder() {
    return nodes.get(1);
  }

  private Cli.Result upgrade(String... subcommand) throws IOException, InterruptedException {
    String endpoints = nodes.stream().map(NodeProcess::url).collect(Collectors.joining(","));
    return Cli.run(folder, Stream.of(List.of("upgrade"), List.of(subcommand), List.of("--endpoint", endpoints, "--data", tokenHolder().data()))
        .flatMap(List::stream).toArray(String[]::new));
  }
}
