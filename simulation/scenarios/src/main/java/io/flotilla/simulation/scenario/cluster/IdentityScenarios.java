package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.codec.Level;
import io.flotilla.kv.KvReply;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.cluster.Installation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Nodes get a wrong folder, a wrong contact or a wrong id. They must be refused, and nothing may be lost. */
public final class IdentityScenarios {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration SEVERAL_ROUNDS = Duration.ofSeconds(8);
  private static final List<String> THREE = List.of("n1", "n2", "n3");
  private static final int WRITES = 10;
  private static final String LAW = "Own cluster";

  private IdentityScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        new Scenario("OC1", "FolderOfAnotherCluster", world -> wrongFolder(world, Level.HIGHEST, Level.HIGHEST)),
        new Scenario("OC2", "ForeignNodeOfAnOlderVersion", world -> wrongFolder(world, Level.FIRST, Level.HIGHEST)),
        new Scenario("OC3", "ForeignNodeDuringAnUpgrade", world -> wrongFolder(world, Level.FIRST, Level.FIRST)),
        new Scenario("OC4", "ContactInAnotherCluster", IdentityScenarios::wrongContact),
        new Scenario("OC5", "SecondProcessWithTheSameId", IdentityScenarios::secondProcess),
        new Scenario("OC6", "RemovedNodeKeepsRunning", IdentityScenarios::removedNode));
  }

  /**
   * A cluster is founded again at the same addresses. Then n3 starts with its earlier folder, and n2 stops. The two nodes
   * that run are no majority, so they must not acknowledge a write.
   *
   * @param foreignLevel the highest level of the earlier cluster's program
   * @param level the highest level of the program that founds the second cluster. Its nodes then get today's program, but cannot
   *     raise the level without n3
   */
  private static void wrongFolder(World world, int foreignLevel, int level) {
    ClusterSimulation earlier = ClusterSimulation.of(world, 3, 0);
    start(world, earlier, foreignLevel);
    write(earlier, "n1", "earlier");
    world.nodes().forEach(Node::crash);
    Node n3 = world.node("n3");
    Runnable putEarlierFolderBack = n3.disk().takeOut();
    world.nodes().forEach(node -> node.disk().lose());

    ClusterSimulation cluster = earlier.foreign("n1", "n2", "n3");
    start(world, cluster, level);
    world.advance(SEVERAL_ROUNDS);
    write(cluster, "n1", "before");
    n3.crash();
    Runnable putOwnFolderBack = n3.disk().takeOut();
    if (level < Level.HIGHEST) {
      for (String node : List.of("n1", "n2")) {
        world.node(node).crash();
        cluster.install(node, Installation.of(node));
        world.node(node).start();
      }
    }
    world.advance(SEVERAL_ROUNDS);
    putEarlierFolderBack.run();
    earlier.install("n3", Installation.of("n3").withHighestLevel(foreignLevel));
    n3.start();
    world.advance(SEVERAL_ROUNDS);

    expectRefusal(world, earlier, "n3", idOf(earlier, "n3"), idOf(cluster, "n1"));
    require(cluster.identity("n1").refusals().isEmpty(), LAW, "n1 is refused: %s", cluster.identity("n1").refusals());
    world.node("n2").crash();
    KvReply reply = world.kernel().await(cluster.client("n1").put("unsafe", new byte[1]));
    require(!(reply instanceof KvReply.Written), LAW, "n1 and a foreign node have acknowledged a write");
    world.node("n2").start();
    n3.crash();
    putOwnFolderBack.run();
    cluster.install("n3", Installation.of("n3"));
    n3.start();
    cluster.expectAllWrites("n2", LIMIT);
  }

  /** n1 gets a node of another cluster as a contact, while the rest of its own cluster is down. */
  private static void wrongContact(World world) {
    ClusterSimulation cluster = ClusterSimulation.of(world, 3, 1);
    ClusterSimulation other = cluster.foreign("n4");
    world.nodes().forEach(Node::start);
    write(cluster, "n1", "own");
    write(other, "n4", "other");
    THREE.forEach(node -> world.node(node).crash());
    cluster.install("n1", Installation.of("n1").withContact("n4"));
    world.node("n1").start();
    world.advance(SEVERAL_ROUNDS);

    expectRefusal(world, cluster, "n1", idOf(cluster, "n1"), idOf(other, "n4"));
    require(!other.registry().nodes().containsKey("n1"), LAW, "n1 has joined the other cluster");
    world.node("n2").start();
    write(cluster, "n2", "with n1"); // n1 still has its replicas, so n1 and n2 are a majority.
    world.node("n1").crash();
    cluster.install("n1", Installation.of("n1"));
    world.node("n1").start();
    cluster.expectAllWrites("n1", LIMIT);
    world.advance(SEVERAL_ROUNDS);
    require(cluster.identity("n1").refusals().isEmpty(), LAW, "n1 is still refused: %s", cluster.identity("n1").refusals());
    other.expectAllWrites("n4", LIMIT);
  }

  /** A process on n3 has the id n2. It must not take the place of n2, which still answers. */
  private static void secondProcess(World world) {
    ClusterSimulation cluster = ClusterSimulation.of(world, 1, 2);
    world.node("n1").start();
    world.node("n2").start();
    require(world.kernel().until(() -> cluster.registry().nodes().containsKey("n2"), LIMIT), "Progress", "n2 does not join");
    cluster.expectDone(LIMIT, () -> cluster.placement("n1").setBalancing(false));
    NodeEntry registered = cluster.registry().nodes().get("n2");
    cluster.install("n3", Installation.of("n2"));
    world.node("n3").start();
    world.advance(SEVERAL_ROUNDS);

    require(cluster.registry().nodes().get("n2").equals(registered), LAW, "the second process has replaced %s", registered);
    expectRefusal(world, cluster, "n3", registered.folderId(), cluster.folderId("n3"));
    write(cluster, "n2", "still");
    cluster.expectAllWrites("n1", LIMIT);
  }

  private static void removedNode(World world) {
    ClusterSimulation cluster = ClusterSimulation.of(world, 3, 1).config("flotilla.cluster.balance = off");
    world.nodes().forEach(Node::start);
    write(cluster, "n4", "member");
    cluster.expectDone(LIMIT, () -> cluster.placement("n1").remove("n4"));
    world.advance(SEVERAL_ROUNDS);
    expectRefusal(world, cluster, "n4", "n4 was removed", idOf(cluster, "n1"));
    cluster.expectAllWrites("n1", LIMIT);
  }

  private static void start(World world, ClusterSimulation cluster, int highestLevel) {
    THREE.forEach(node -> cluster.install(node, Installation.of(node).withHighestLevel(highestLevel)));
    world.nodes().forEach(Node::start);
  }

  private static void write(ClusterSimulation cluster, String node, String prefix) {
    IntStream.range(0, WRITES).forEach(number -> cluster.put(node, prefix + number, prefix));
  }

  private static String idOf(ClusterSimulation cluster, String node) {
    return cluster.identity(node).clusterId().orElseThrow().toString();
  }

  private static void expectRefusal(World world, ClusterSimulation cluster, String node, String first, String second) {
    List<String> reasons = world.kernel().await(cluster.admin(node).readiness()).reasons();
    require(reasons.stream().anyMatch(reason -> reason.contains(first) && reason.contains(second)), LAW,
        "%s must be refused with '%s' and '%s', but it says %s", node, first, second, reasons);
  }
}
