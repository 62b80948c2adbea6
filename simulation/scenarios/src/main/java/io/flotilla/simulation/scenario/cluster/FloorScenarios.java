package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.registry.Registry;
import io.flotilla.codec.Level;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.cluster.Installation;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** A cluster below the floor gets today's program. */
final class FloorScenarios {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration SEVERAL_ATTEMPTS = Duration.ofSeconds(10);
  private static final String LAW = "Levels";

  private final World world;
  private final RandomGenerator random;
  private final ClusterSimulation cluster;
  private final int oldLevel;

  FloorScenarios(World world) {
    this.world = world;
    random = world.newRandom();
    cluster = ClusterSimulation.of(world, 3, 0, 2);
    oldLevel = random.nextInt(Level.FIRST, Level.FLOOR);
    world.nodes().forEach(node -> start(node, oldLevel));
    write("n1", "old");
    await("the old cluster forms", () -> cluster.registry().nodes().size() == 3 && areAllGroupsAt(oldLevel));
  }

  /** The raise waits for n3, which may have lost its folder. The power fails once the folders are raised. */
  void raise() {
    world.advance(SEVERAL_ATTEMPTS);
    world.nodes().forEach(Node::crash);
    start(world.node("n1"), Level.HIGHEST);
    start(world.node("n2"), Level.HIGHEST);
    expectObstacle("n3 does not respond");
    if (random.nextBoolean()) {
      world.node("n3").disk().lose();
    }

    world.network().setConditions(LinkConditions.UNRELIABLE);
    start(world.node("n3"), Level.HIGHEST);
    await("the folders are raised", () -> world.nodes().stream().allMatch(node -> folderLevelOf(node) == Level.FLOOR));
    world.nodes().forEach(Node::crash);
    world.network().setConditions(LinkConditions.RELIABLE);
    world.nodes().forEach(Node::start);
    await("the groups are raised", () -> areAllGroupsAt(Level.FLOOR));
    await("the nodes are ready", () -> world.nodes().stream().allMatch(node -> cluster.whyNotReady(node.id()).isEmpty()));
    write("n3", "new");
    cluster.expectAllWrites("n3", LIMIT);
    require(areAllGroupsAt(Level.FLOOR), LAW, "the level has risen above the floor without the operator");
  }

  /** The other nodes keep serving, whether or not n1 leads, and n1 can go back. */
  void refuseRollingUpgrade() {
    Node first = world.node("n1");
    first.crash();
    start(first, Level.HIGHEST);
    expectObstacle("n2 runs an older version");
    if (random.nextBoolean()) {
      List.of(Registry.META, "g1").forEach(group -> cluster.expectDone(LIMIT, () -> cluster.admin("n2").transferLeadership(group, "n1")));
    }
    write("n2", "meanwhile");
    expectObstacle("n3 runs an older version");

    first.crash();
    start(first, oldLevel);
    write("n1", "afterwards");
    cluster.expectAllWrites("n1", LIMIT);
  }

  /** n1 says why it is not ready, serves only stale reads, and has changed no folder. */
  private void expectObstacle(String obstacle) {
    world.advance(SEVERAL_ATTEMPTS);
    List<String> reasons = cluster.whyNotReady("n1");
    require(reasons.stream().anyMatch(reason -> reason.contains(obstacle)), LAW, "n1 must report '%s': %s", obstacle, reasons);
    KvReply reply = world.kernel().await(cluster.client("n1").put("held", new byte[1]));
    require(reply instanceof KvReply.Unavailable, LAW, "below the floor, a write gets %s", reply);
    KvReply stale = world.kernel().await(cluster.client("n1").execute(new KvRequest.Get(Key.of("old/0"), KvRequest.Consistency.STALE)));
    require(stale instanceof KvReply.Found, LAW, "below the floor, a stale read gets %s", stale);
    require(world.nodes().stream().allMatch(node -> folderLevelOf(node) == oldLevel), LAW, "a node can no longer go back");
  }

  private void start(Node node, int highestLevel) {
    cluster.install(node.id(), Installation.of(node.id()).withHighestLevel(highestLevel));
    node.start();
  }

  private void write(String node, String prefix) {
    IntStream.range(0, 10).forEach(number -> cluster.put(node, prefix + "/" + number, prefix));
  }

  private static int folderLevelOf(Node node) {
    return node.disk().folderLevel(Level.HIGHEST).level();
  }

  private boolean areAllGroupsAt(int level) {
    return cluster.registry().groups().keySet().stream().allMatch(group -> cluster.levels().of(group) == level);
  }

  private void await(String what, BooleanSupplier condition) {
    require(world.kernel().until(condition, LIMIT), "Progress", "it does not happen that %s", what);
  }
}
