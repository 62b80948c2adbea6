package io.flotilla.scenarios.counter;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.NodeProcess;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.cluster.Installation;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Proves the seam: the same service runs on simulated and on real nodes, and no class of the product names it. */
class CounterServiceTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String GROUP = CounterService.GROUP;

  private final Map<String, CounterService> counters = new HashMap<>();

  /** The service is on only at n3, so other nodes run replicas of a service that is off there. */
  private ClusterSimulation simulate(World world) {
    return ClusterSimulation.of(world, 3, 0).with(node -> {
      counters.put(node.self().id(), new CounterService(node, node.self().id().equals("n3"), () -> { }));
      return counters.get(node.self().id());
    });
  }

  private static void awaitReady(World world, ClusterSimulation cluster) {
    assertThat(world.kernel().until(() -> cluster.whyNotReady("n3").isEmpty(), LIMIT)).as("%s", cluster.whyNotReady("n3")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void simulatedNodesCountEachIncrementOnceThroughCrashesAndLosses(long seed) {
    try (World world = World.of(seed)) {
      ClusterSimulation cluster = simulate(world);
      world.nodes().forEach(Node::start);
      awaitReady(world, cluster);
      assertThat(cluster.registry().groups().get(GROUP).desired().voters()).containsExactly("n1", "n2", "n3");
      world.network().setConditions(LinkConditions.UNRELIABLE);
      for (long number = 1; number <= 20; number++) {
        UUID id = new UUID(Long.MIN_VALUE + seed, number); // It begins with the byte that the levels reserve.
        assertThat(repeat(world, () -> counters.get("n1").increment(id))).isEqualTo(number);
        cluster.leader(GROUP).filter(_ -> world.random().nextInt(4) == 0).map(world::node).ifPresent(leader -> {
          leader.crash();
          leader.start();
        });
      }
      assertThat(repeat(world, () -> counters.get("n2").read())).isEqualTo(20);
    }
  }

  private static long repeat(World world, Supplier<CompletionStage<Optional<Long>>> call) {
    return Stream.generate(() -> {
      world.advance(Duration.ofMillis(100));
      return world.kernel().await(call.get());
    }).limit(50).flatMap(Optional::stream).findFirst().orElseThrow();
  }

  @Test
  void theStoreLeavesTheGroupOfAServiceAlone() {
    try (World world = World.of(1)) {
      ClusterSimulation cluster = simulate(world);
      world.nodes().forEach(Node::start);
      awaitReady(world, cluster);
      world.advance(LIMIT);

      assertThat(cluster.registry().shards().shards()).singleElement().extracting(Shard::group).isEqualTo("g1");
      String shard = cluster.registry().shards().shards().getFirst().id();
      assertThat(world.kernel().await(cluster.shards("n1").move(shard, GROUP))).isInstanceOf(AdminReply.Invalid.class);
      assertThat(world.kernel().await(cluster.admin("n1").removeGroup("g1"))).isInstanceOf(AdminReply.Conflict.class);
      assertThat(world.kernel().await(cluster.admin("n1").removeGroup(GROUP))).asString().contains("data of the service counter");
      cluster.expectDone(LIMIT, () -> cluster.shards("n1").raiseRevisions(1_000));
      assertThat(repeat(world, () -> counters.get("n1").read())).isZero();
    }
  }

  @Test
  void anOldClusterGetsTheGroupAfterItsRaise() {
    try (World world = World.of(1)) {
      ClusterSimulation cluster = ClusterSimulation.of(world, 3, 0);
      world.nodes().forEach(node -> cluster.install(node.id(), Installation.of(node.id()).withHighestLevel(1)));
      world.nodes().forEach(Node::start);
      cluster.put("n1", "key", "value");
      cluster.with(node -> new CounterService(node, true, () -> { }));
      for (Node node : world.nodes()) {
        cluster.install(node.id(), Installation.of(node.id()));
        node.crash();
        node.start();
      }
      awaitReady(world, cluster);
      cluster.expectAllWrites("n2", LIMIT);
    }
  }

  @Test
  @Tag("slow")
  @Tag("cluster")
  void aRealNodeServesTheRoutesThePortAndTheMetricAndKeepsTheValue(@TempDir Path folder) throws Exception {
    int httpPort = LocalCluster.freePorts(3);
    try (NodeProcess node = new NodeProcess(folder, "n1", httpPort)) {
      String off = NodeProcess.listed("initial-nodes", List.of(node));
      String on = off + "flotilla.counter { enabled = on, port = %d }\n".formatted(httpPort + 2);
      node.start(CounterFrontend.class, "data", on + "flotilla.counter.host = 0.0.0.0");
      assertThat(node.awaitExit()).isEqualTo(1);
      assertThat(node.log()).contains("flotilla.counter.host = 0.0.0.0: must be a loopback address");

      node.start(CounterFrontend.class, "data", off);
      node.awaitReady();
      assertThat(node.send("GET", "/v1/counter", "").statusCode()).isEqualTo(404);
      assertThat(node.send("GET", "/v1/groups/" + GROUP, "").statusCode()).isEqualTo(404);
      node.stop();

      node.start(CounterFrontend.class, "data", on);
      node.awaitReady();
      long value = node.json("POST", "/v1/counter", "").path("value").asLong();
      assertThat(value).isPositive();
      assertThat(node.json("GET", "/v1/groups/" + GROUP, "").path("kind").asString()).isEqualTo("counter");
      assertThat(node.expect("GET", "/metrics", "")).contains("flotilla_counter_increments_total 1.0")
          .contains("flotilla_raft_term{group=\"counter_1\"}").doesNotContain("flotilla_leases{group=\"counter_1\"}");
      node.kill();

      node.start("data", off);
      assertThat(node.awaitExit()).isEqualTo(1);
      assertThat(node.log()).contains("n1 has a replica of counter_1, but lacks the state machine counter");

      node.start(CounterFrontend.class, "data", on);
      node.awaitReady();
      Await.until("the port shows the value", () -> readPort(httpPort + 2).equals(value + "\n"));
      node.stop();
      assertThat(node.log()).contains("The counter's port is closed");
    }
  }

  @Test
  @Tag("slow")
  @Tag("tools")
  void theUsualCommandsBackItUpAndRestoreIt(@TempDir Path folder) throws Exception {
    int httpPort = LocalCluster.freePorts(3);
    String file = folder.resolve("all.gz").toString();
    try (NodeProcess node = new NodeProcess(folder, "n1", httpPort)) {
      String config = NodeProcess.listed("initial-nodes", List.of(node))
          + "flotilla.counter { enabled = on, port = %d }\n".formatted(httpPort + 2);
      node.start(CounterFrontend.class, "lost", config);
      node.awaitReady();
      node.expect("POST", "/v1/counter", "");
      long value = node.json("POST", "/v1/counter", "").path("value").asLong();
      assertThat(backup(folder, node, 1, "create", file, "--without", "countre")).contains("'countre': must be");
      assertThat(backup(folder, node, 0, "create", file + ".less", "--without", "counter")).contains("lacks the part counter");
      assertThat(backup(folder, node, 0, "create", file)).contains("the part counter").doesNotContain("lacks");
      assertThat(backup(folder, node, 1, "restore", file)).contains("the counter is in use", "Nothing was changed");
      node.stop();

      node.start(CounterFrontend.class, "new", config);
      node.awaitReady();
      assertThat(backup(folder, node, 0, "restore", file)).contains("Restored", "the part counter");
      assertThat(node.json("POST", "/v1/counter", "").path("value").asLong()).isEqualTo(value + 1);
    }
  }

  /** Returns all output of the command. */
  private static String backup(Path folder, NodeProcess node, int status, String... arguments)
      throws IOException, InterruptedException {
    String[] target = {"--endpoint", node.url(), "--data", node.data()};
    Cli.Result result = Cli.run(folder, Stream.of(new String[] {"backup"}, arguments, target)
        .flatMap(Stream::of).toArray(String[]::new));
    assertThat(result.status()).as(result.err()).isEqualTo(status);
    return result.out() + result.err();
  }

  private static String readPort(int port) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
