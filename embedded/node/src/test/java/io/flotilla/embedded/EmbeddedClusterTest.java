package io.flotilla.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Five nodes in one JVM. The test proposes through n4, which lacks the machine and never crashes. */
@Tag("slow")
@Tag("clients")
class EmbeddedClusterTest {
  private static final List<String> FOUNDERS = List.of("n1", "n2", "n3");

  @TempDir
  private Path folder;
  private final Map<String, Integer> ports = new TreeMap<>();
  private final Map<String, FlotillaNode> nodes = new TreeMap<>();
  private final List<CompletableFuture<byte[]>> replies = new ArrayList<>();

  @AfterEach
  void stop() {
    nodes.values().forEach(FlotillaNode::crash);
  }

  private Config config(String id, String more) {
    List<String> founders = FOUNDERS.stream().map(founder -> founder + "=127.0.0.1:" + ports.get(founder)).toList();
    return Nodes.config(folder.resolve(id), ports.get(id), """
        node.id = %s, cluster.initial-nodes = "%s", raft.snapshot-after-entries = 50
        %s""".formatted(id, String.join(",", founders), more));
  }

  private void start(String id) {
    nodes.put(id, Nodes.withCounter(config(id, "")));
  }

  private JsonNode group() throws Exception {
    return new ObjectMapper().readTree(Nodes.send(nodes.get("n4"), "GET", "/v1/groups/counter_1").body());
  }

  private void awaitVoters(String... ids) throws Exception {
    Nodes.await(() -> group().path("voters").valueStream().map(JsonNode::asString).toList(), List.of(ids));
  }

  /** Crashes the leader while commands are in progress, and restarts it once they have their replies. */
  private void countThroughCrash() throws Exception {
    String leader = "";
    while (!nodes.containsKey(leader)) {
      Nodes.count(nodes.get("n4"));
      leader = group().path("leader").asString();
    }
    MachineGroup counter = nodes.get("n4").group("counter").withTimeout(Nodes.LIMIT);
    CompletableFuture<Void> crashed = CompletableFuture.runAsync(nodes.get(leader)::crash, Thread::startVirtualThread);
    do {
      Stream.generate(() -> counter.propose(Counter.INCREMENT)).limit(40).forEach(replies::add);
      replies.get(replies.size() - 20).join();
    } while (!crashed.isDone());
    replies.forEach(CompletableFuture::join);
    start(leader);
    nodes.get(leader).awaitReady(Nodes.LIMIT);
  }

  @Test
  void aCounterCountsOnceThroughCrashesAndANewNode() throws Exception {
    Stream.of("n1", "n2", "n3", "n4", "n5").forEach(id -> ports.put(id, Nodes.freePort()));
    FOUNDERS.forEach(this::start);
    nodes.put("n4", FlotillaNode.builder(config("n4", "http { enabled = on, port = %d }".formatted(Nodes.freePort()))).start());
    awaitVoters("n1", "n2", "n3");
    countThroughCrash();
    countThroughCrash();

    start("n5");
    nodes.get("n5").awaitReady(Nodes.LIMIT);
    Nodes.await(() -> Nodes.send(nodes.get("n4"), "POST", "/v1/nodes/n1/drain").statusCode(), 200);
    awaitVoters("n2", "n3", "n5");
    countThroughCrash();

    assertThat(replies.stream().map(CompletableFuture::join).map(Counter::countIn).sorted().toList())
        .isEqualTo(LongStream.rangeClosed(1, replies.size()).boxed().toList());
    assertThat(Nodes.count(nodes.get("n5"))).isEqualTo(replies.size());
  }
}
