package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.mapreduce.io.Folders;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.traffic.Traffic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests the administration of a cluster while clients use it. All tests share one cluster. It takes snapshots very often, so that new and returning
 * replicas need one.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
@Tag("cluster")
class AdministrationTest {
  private static final String STORE = "g1";
  private static final int SNAPSHOT_AFTER_ENTRIES = 200;

  private LocalCluster cluster;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster = LocalCluster.start(folder.resolve("cluster"), 3, "flotilla.raft.snapshot-after-entries=" + SNAPSHOT_AFTER_ENTRIES, "flotilla.kv.history-size=0",
        "flotilla.cluster.balance=off");
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  /** Runs last, because it adds two nodes and removes one. */
  @Test
  @Order(Integer.MAX_VALUE)
  void aGroupGrowsAndShrinksAndANodeIsRetired() throws IOException {
    try (Traffic traffic = Traffic.start("membership", cluster::urls)) {
      cluster.up(5);
      traffic.awaitProgress();
      List<String> all = cluster.ids();
      changeMembers("n1", all);
      for (String id : List.of("n4", "n5")) {
        cluster.awaitCaughtUp(STORE, id);
        assertThat(cluster.replicaNumber(STORE, id, "snapshotIndex")).as("the log no longer has all entries").isPositive();
      }
      traffic.awaitProgress();
      String leader = cluster.leader(STORE);
      List<String> staying = all.reversed().stream().filter(id -> !id.equals(leader)).limit(3).toList();
      List<String> leaving = all.stream().filter(id -> !staying.contains(id)).toList();
      changeMembers(leader, staying);   // the leader is one of those that leave
      traffic.awaitProgress();
      Await.until("a remaining member leads", () -> staying.contains(cluster.leader(STORE)));
      leaving.forEach(cluster::suspend);
      traffic.awaitProgress();   // the three members need no other node
      leaving.forEach(cluster::resume);

      retire(staying.getFirst());
      traffic.awaitProgress();
      traffic.verify();
    }
  }

  private void retire(String id) throws IOException {
    Await.until("all nodes answer the planner", () -> {
      HttpResponse<String> nodes = cluster.get(id, "/v1/nodes");
      return nodes.statusCode() == 200 && !nodes.body().contains("silent");
    });
    runUntil(result -> result.err().contains("before it is drained"), "nodes", "remove", id);
    runUntil(result -> result.out().contains("Balance is off") && result.out().contains("it should have 5 replicas"), "balance");
    runUntil(result -> result.out().contains(id + " is drained."), "nodes", "drain", id);
    runUntil(result -> result.status() == 0, "nodes", "remove", id);
    cluster.kill(id);
    runUntil(result -> result.out().contains("n1") && !result.out().contains(id), "nodes");
    Folders.remove(cluster.folder().resolve(id));
    runUntil(result -> result.status() == 0, "up", "--detach");
    assertThat(cluster.folder().resolve(id)).as("up does not bring the node back").doesNotExist();
  }

  private void runUntil(Predicate<Cli.Result> isExpected, String... command) {
    Cli.until(isExpected, cluster.folder().getParent(),
        Stream.concat(Stream.of(command), Stream.of("--data", cluster.folder().toString())).toArray(String[]::new));
  }

  @Test
  void theLeadershipCanBeTransferred() {
    try (Traffic traffic = Traffic.start("transfer", cluster::urls)) {
      for (String next : List.of("n2", "n1")) {
        // On a busy machine, an election may follow the transfer before the test has seen the new leader.
        Await.until(next + " leads", () -> {
          cluster.complete("n1", "POST", "/v1/groups/g1/leader", "{'node':'%s'}".formatted(next));
          return cluster.leader(STORE).equals(next);
        });
        traffic.awaitProgress();
      }
      traffic.verify();
    }
  }

  @Test
  void aShardMovesWhileAGroupLosesItsLeader() throws IOException {
    try (Traffic traffic = Traffic.start("shards", cluster::urls)) {
      cluster.expect(201, "POST", "/v1/groups", "{'id':'g2','replicas':['n1','n2','n3']}");
      cluster.expect(200, "POST", "/v1/shards/s1/split", "{'at':'shards-shared-5'}");
      String shard = shardOf("shards-shared-7").path("id").asString();
      cluster.complete("n1", "POST", "/v1/shards/%s/move".formatted(shard), "{'group':'g2'}");
      traffic.awaitProgress();
      String leader = cluster.leader("g2");
      String other = cluster.ids().stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
      CompletableFuture<Integer> back = CompletableFuture.supplyAsync(() -> status(other, "/v1/shards/%s/move".formatted(shard), "{\"group\":\"g1\"}"));
      cluster.kill(leader);
      traffic.awaitProgress();
      assertThat(back.join()).as("done, cancelled, or still in progress").isIn(200, 202, 409, 503, 504);
      Await.until("the move has ended", () -> shardOf("shards-shared-7").path("move").isNull());
      cluster.up(3);
      traffic.awaitProgress();
      traffic.verify();
    }
  }

  private int status(String node, String path, String body) {
    try {
      return cluster.sendJson(node, "POST", path, body).statusCode();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private JsonNode shardOf(String key) throws IOException {
    return cluster.expect(200, "GET", "/v1/shards?key=" + key, "").path("shards").path(0);
  }

  @Test
  void aNodeThatLostItsDatabaseIsRepaired() throws IOException {
    try (Traffic traffic = Traffic.start("lost-data", cluster::urls)) {
      cluster.kill("n2");
      deleteFolder("n2", "rocksdb");
      deleteFolder("n2", "journal");
      cluster.restart("n2");
      Await.until("n2 reports how to repair it", () -> cluster.get("n2", "/readyz").body().contains("flotilla nodes repair n2"));
      cluster.complete("n1", "POST", "/v1/nodes/n2/repair", "");
      cluster.awaitReady(List.of("n2"));
      cluster.kill("n1");
      traffic.awaitProgress();
      cluster.kill(List.of("n2", "n3"));
      cluster.up(3);   // the other tests need nodes that 'up' has started
      traffic.verify();
    }
  }

  private void deleteFolder(String id, String name) throws IOException {
    try (Stream<Path> files = Files.walk(cluster.folder().resolve(id).resolve(name))) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  /** Runs first. Later tests restart all nodes, and so they show that these requests have left nothing harmful in a log. */
  @Test
  @Order(1)
  void invalidRequestsAreRefused() {
    String manyNames = IntStream.range(0, 7_000).mapToObj("a%d"::formatted).collect(Collectors.joining("\",\""));
    for (String name : List.of("a".repeat(65_510), "n1\\u0000", "../n1", "n99", manyNames)) {
      assertRefused("PUT", "/v1/groups/g1/members", "{\"voters\":[\"%s\"]}".formatted(name));
      assertRefused("POST", "/v1/groups", "{\"id\":\"g2\",\"replicas\":[\"%s\"]}".formatted(name));
      assertRefused("POST", "/v1/groups/g1/leader", "{\"node\":\"%s\"}".formatted(name));
    }
  }

  private void assertRefused(String method, String path, String body) {
    HttpResponse<String> answer = Await.value("an answer other than 503",
        () -> Optional.of(cluster.sendJson("n1", method, path, body)).filter(response -> response.statusCode() != 503));
    assertThat(answer.statusCode()).as(answer.body()).isBetween(400, 499);
  }

  private void changeMembers(String askedId, List<String> voters) {
    String list = voters.stream().map("'%s'"::formatted).collect(Collectors.joining(","));
    cluster.complete(askedId, "PUT", "/v1/groups/g1/members", "{'voters':[%s],'learners':[]}".formatted(list));
  }
}
