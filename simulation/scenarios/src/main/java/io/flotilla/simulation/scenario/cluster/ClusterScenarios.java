package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.codec.Level;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

/** Nodes found a cluster, lose their data, join and leave. No acknowledged write may be lost. */
public final class ClusterScenarios {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration SEVERAL_ELECTIONS = Duration.ofSeconds(5);
  private static final int WRITES = 20;
  private static final int ROUNDS = 4;

  private ClusterScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        new Scenario("DU5", "SilentNodeIsNotUp", ClusterScenarios::silentNode),
        new Scenario("CL1", "LostData", ClusterScenarios::lostData),
        new Scenario("CL2", "LostWhileTheClusterBegins", ClusterScenarios::lostWhileTheClusterBegins),
        new Scenario("CL3", "NodesComeAndGo", ClusterScenarios::nodesComeAndGo),
        new Scenario("CL4", "OutdatedDesiredMembers", ClusterScenarios::outdatedDesiredMembers),
        new Scenario("CL5", "LateRequests", LateRequests::play),
        new Scenario("CL6", "DeletedGroup", DeletedGroup::play),
        new Scenario("CL7", "LostLog", RevertedDisks::lostLog),
        new Scenario("CL8", "NeededFollower", RevertedDisks::neededFollower),
        new Scenario("CL9", "LostLogBelowTheFloor", RevertedDisks::belowTheFloor),
        new Scenario("CL10", "ContradictedLog", RevertedDisks::contradictedLog),
        new Scenario("CL11", "RepairWithoutMajority", RevertedDisks::repairWithoutMajority));
  }

  /** n2 reads a change of members, and then loses its connection to {@code meta} on n1. The group changes again, and then n2 becomes its leader. */
  private static void outdatedDesiredMembers(World world) {
    ClusterSimulation cluster = ClusterSimulation.of(world, 1, 4).config("flotilla.cluster.balance = off");
    world.nodes().forEach(Node::start);
    cluster.expectDone(LIMIT, () -> setVoters(cluster, "n2", "n3", "n4"));
    cluster.expectDone(LIMIT, () -> cluster.admin("n3").transferLeadership("g1", "n3"));
    world.node("n5").crash();
    setVoters(cluster, "n2", "n3", "n5");
    world.advance(Duration.ofSeconds(1));
    world.network().cut(world.node("n1"), world.node("n2"));
    cluster.expectDone(LIMIT, () -> setVoters(cluster, "n2", "n3", "n4"));
    cluster.expectDone(LIMIT, () -> cluster.admin("n3").transferLeadership("g1", "n2"));
    world.advance(SEVERAL_ELECTIONS);
    // A leader refuses a transfer while it changes the members.
    cluster.expectDone(SEVERAL_ELECTIONS, () -> cluster.admin("n3").transferLeadership("g1", "n3"));
  }

  private static CompletionStage<ClusterAdmin.AdminReply> setVoters(ClusterSimulation cluster, String... voters) {
    return cluster.admin("n3").changeMembers("g1", new TreeSet<>(List.of(voters)), new TreeSet<>());
  }

  /**
   * n3 misses some writes, and n2 loses its data. The two are a majority of the first nodes, but they must not continue without n1. Then n2 is
   * repaired, and n1 is no longer needed.
   */
  private static void lostData(World world) {
    ClusterSimulation cluster = ClusterSimulation.of(world, 3, 0);
    world.nodes().forEach(Node::start);
    write(cluster, "n1", "before");
    world.node("n3").crash();
    write(cluster, "n1", "missed");
    world.node("n1").crash();
    world.node("n2").crash();
    world.node("n2").disk().lose();
    world.node("n2").start();
    world.node("n3").start();
    world.advance(SEVERAL_ELECTIONS);
    world.node("n1").start();
    cluster.expectAllWrites("n3", LIMIT);
    cluster.expectDone(LIMIT, () -> cluster.admin("n1").repairNode("n2"));
    world.node("n1").crash();
    write(cluster, "n2", "after");
    cluster.expectAllWrites("n3", LIMIT);
  }

  private static void write(ClusterSimulation cluster, String node, String prefix) {
    for (int i = 0; i < WRITES; i++) {
      cluster.put(node, prefix + i, prefix);
    }
  }

  /** The first nodes start at different times. One of them loses its data at a random moment, before or after it has founded the cluster. */
  private static void lostWhileTheClusterBegins(World world) {
    RandomGenerator random = world.newRandom();
    ClusterSimulation cluster = ClusterSimulation.of(world, 3, 0);
    world.nodes().forEach(node -> world.after(Duration.ofMillis(random.nextInt(600)), node::start));
    world.advance(Duration.ofMillis(600 + random.nextInt(1500)));
    Node unlucky = world.node("n" + (1 + random.nextInt(3)));
    boolean isFounded = random.nextBoolean();
    if (isFounded) {
      cluster.put("n1", "early", "bird");
    }
    unlucky.crash();
    unlucky.disk().lose();
    unlucky.start();
    cluster.expectDone(LIMIT, () -> cluster.admin(unlucky.id()).repairNode(unlucky.id()));
    world.nodes().stream().filter(node -> node != unlucky).skip(random.nextInt(2)).findFirst().orElseThrow().crash();
    String survivor = world.nodes().stream().filter(node -> node != unlucky && node.isUp()).findFirst().orElseThrow().id();
    cluster.expectAllWrites(survivor, LIMIT);
    cluster.put(survivor, "late", "bird");
    cluster.expectAllWrites(unlucky.id(), LIMIT);
  }

  /** The store moves to other nodes again and again, while single nodes crash. A node that returns to the group starts without data. */
  private static void nodesComeAndGo(World world) {
    RandomGenerator random = world.newRandom();
    ClusterSimulation cluster = ClusterSimulation.of(world, 3, 2);
    world.nodes().forEach(Node::start);
    for (int round = 0; round < ROUNDS; round++) {
      cluster.put("n1", "k" + round, "v");
      Set<String> members = new TreeSet<>();
      while (members.size() < 3) {
        members.add("n" + (1 + random.nextInt(5)));
      }
      Node crashing = world.node("n" + (2 + random.nextInt(4)));
      world.after(Duration.ofMillis(random.nextInt(1000)), crashing::crash);
      world.after(Duration.ofMillis(1000 + random.nextInt(2000)), crashing::start);
      cluster.expectDone(LIMIT, () -> cluster.admin("n1").changeMembers("g1", new TreeSet<>(members), new TreeSet<>()));
      world.advance(SEVERAL_ELECTIONS);
      cluster.expectAllWrites("n1", LIMIT);
    }
  }

  /** The failure detector still finds the node reachable. */
  private static void silentNode(World world) {
    ShardStory story = ShardStory.onSharedNodes(world, 1, 2);
    ClusterSimulation cluster = story.cluster();
    story.expect(() -> cluster.levels().of("g1") == Level.HIGHEST && cluster.registry().nodes().size() == 4, "the cluster does not start");
    world.node("n3").pause();
    world.advance(Duration.ofSeconds(5));
    List<String> states = world.kernel().await(cluster.admin("n1").nodes()).stream().map(ClusterAdmin.NodeView::state).toList();
    require(states.equals(List.of("up", "up", "unreachable", "up")), "Contract", "the nodes are %s", states);
    ClusterAdmin.AdminReply reply = world.kernel().await(cluster.admin("n1").transferLeadership("g1", "n3"));
    require(reply.equals(new ClusterAdmin.AdminReply.Conflict("n3 cannot lead g1: it does not respond")), "Contract", "a transfer gets %s", reply);
    world.node("n3").resume();
  }
}
