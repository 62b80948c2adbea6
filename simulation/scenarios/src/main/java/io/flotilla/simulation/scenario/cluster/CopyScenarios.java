package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.flotilla.cluster.Contact;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.kv.KvReply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.cluster.Installation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** n1 has founded a cluster, and n2 and n3 have joined it. Their disks are copied to the machines n4 to n6. */
public final class CopyScenarios {
  private static final String LAW = "Own cluster";
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration SEVERAL_ROUNDS = Duration.ofSeconds(5);

  private final World world;
  private final ClusterSimulation original;

  private CopyScenarios(World world) {
    this.world = world;
    original = ClusterSimulation.of(world, 1, 6);
    nodes("n1", "n2", "n3").forEach(Node::start);
    await("three voters", () -> original.registry().groups().size() > 1
        && original.registry().groups().values().stream().allMatch(group -> group.inForce().voters().size() == 3 && group.settled()));
    original.put("n1", "owner", "shop");
    world.advance(SEVERAL_ROUNDS);
  }

  public static List<Scenario> all() {
    return List.of(
        new Scenario("OC7", "CopyOfACluster", world -> new CopyScenarios(world).copy()),
        new Scenario("OC8", "OnlyInitialNodeMoves", world -> new CopyScenarios(world).move()));
  }

  /** The copy of n3 never starts, and its original runs all the time. */
  private void copy() {
    ClusterSimulation copy = original.copyTo(Map.of("n1", "n4", "n2", "n5", "n3", "n6"));
    world.node("n1").crash();
    world.node("n4").start();
    KvReply reply = world.kernel().await(copy.client("n4").put("owner", new byte[1]));
    require(!(reply instanceof KvReply.Written), LAW, "one of three copies has acknowledged a write");
    List<String> reasons = world.kernel().await(copy.admin("n4").readiness()).reasons();
    require(reasons.toString().contains("no address of n2, n3"), LAW, "the copy does not name the step: %s", reasons);

    world.node("n2").crash();
    nodes("n4", "n5").forEach(node -> node.screenWith(message -> !erasesAddress(message)));
    world.node("n5").start();
    await("the copies register", () -> Stream.of("n1", "n2").allMatch(id -> hasMoved(copy.registry(), id)));
    world.advance(SEVERAL_ROUNDS);
    nodes("n4", "n5").forEach(Node::crash);
    nodes("n4", "n5").forEach(node -> node.screenWith(_ -> true));
    nodes("n4", "n5").forEach(Node::start);
    copy.put("n5", "owner", "staging");
    world.advance(SEVERAL_ROUNDS);

    copy.install("n7", Installation.of("n7"));
    world.node("n7").start();
    await("n7 joins the copy", () -> copy.registry().nodes().containsKey("n7"));
    require(copy.view("n7").addressOf("n3").filter(Contact::isUnknown).isPresent(), LAW, "n7 knows the original's n3");
    copy.expectAllWrites("n7", LIMIT);

    nodes("n4", "n5", "n7").forEach(Node::crash);
    nodes("n1", "n2").forEach(Node::start);
    original.expectAllWrites("n3", LIMIT);
  }

  /** n2 and n3 keep their addresses, and get the new list. Until they report, n1 cannot tell this from a copy. */
  private void move() {
    nodes("n1", "n2", "n3").forEach(Node::crash);
    ClusterSimulation moved = original.copyTo(Map.of("n1", "n4"));
    Stream.of("n2", "n3").forEach(node -> moved.install(node, Installation.of(node)));
    nodes("n4", "n2").forEach(Node::start);
    moved.expectAllWrites("n4", LIMIT);
    world.advance(SEVERAL_ROUNDS);

    world.node("n3").start();
    await("n3 has its address again", () -> !hasMoved(moved.registry(), "n3"));
    world.advance(SEVERAL_ROUNDS);
    world.node("n2").crash();
    moved.expectAllWrites("n3", LIMIT);
  }

  private boolean hasMoved(Registry now, String node) {
    return now.nodes().containsKey(node) && !now.nodes().get(node).address().equals(original.registry().nodes().get(node).address());
  }

  private static boolean erasesAddress(Object message) {
    return message instanceof Requests(var requests, _) && requests.stream()
        .map(request -> request instanceof Request.ProposeFrom from ? from.propose() : request)
        .anyMatch(request -> request instanceof Request.Propose propose
            && new String(propose.command(), ISO_8859_1).contains(Contact.unknown("n3").host()));
  }

  private Stream<Node> nodes(String... ids) {
    return Stream.of(ids).map(world::node);
  }

  private void await(String what, BooleanSupplier condition) {
    require(world.kernel().until(condition, LIMIT), "Progress", "not within %s: %s", LIMIT, what);
  }
}
