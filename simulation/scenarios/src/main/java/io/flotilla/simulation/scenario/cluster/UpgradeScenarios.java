package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.client.LevelClient;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryClient;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.RegistryReply;
import io.flotilla.cluster.upgrade.Upgrader;
import io.flotilla.codec.Level;
import io.flotilla.persistence.FolderLevel;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.cluster.Installation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Clusters with programs of two levels. {@code LevelWatch} checks that no data reaches a program that cannot read it. */
public final class UpgradeScenarios {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final List<String> THREE = List.of("n1", "n2", "n3");
  /** A node that is down for one batch of writes needs a snapshot from a node of the other version. */
  private static final String MANY_SNAPSHOTS =
      "flotilla { raft { snapshot-after-entries = 5, retain-log-size = 0, log-cache-size = 0 }, kv.history-size = 0 }";
  /** A replica takes a snapshot only once its log is as large as its state. */
  private static final String FILLER = "x".repeat(8_000);
  private static final int WRITES = 12;
  /** The first releases send only the inner command. */
  private static final RegistryCommand.JoinNode OLD_JOIN =
      new RegistryCommand.JoinNode(new RegistryCommand.RegisterNode("n4", "127.0.0.1", 7004, Optional.empty(), "", "old"), Level.FLOOR);
  private static final String LAW = "Levels";

  private UpgradeScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        new Scenario("UP1", "RollingUpgrade", UpgradeScenarios::rollingUpgrade),
        new Scenario("UP2", "OldNodeJoinsDuringFinish", UpgradeScenarios::oldNodeJoins),
        new Scenario("UP3", "FinishUnderFailures", UpgradeScenarios::finishUnderFailures),
        new Scenario("UP4", "NewClusterAndNewGroup", UpgradeScenarios::newClusterAndNewGroup),
        new Scenario("UP5", "NewGroupBeforeFinish", UpgradeScenarios::newGroupBeforeFinish),
        new Scenario("UP6", "NewcomerLeadsNewCluster", UpgradeScenarios::newcomerLeads),
        new Scenario("UP7", "FollowerCommitsARaise", world -> new OfferedRaiseScenario(world).play()),
        new Scenario("UP8", "TopNamesMissingNodes", world -> new TopScenario(world).play()),
        new Scenario("UP9", "RaiseToTheFloor", world -> new FloorScenarios(world).raise()),
        new Scenario("UP10", "RollingUpgradeBelowTheFloor", world -> new FloorScenarios(world).refuseRollingUpgrade()),
        new Scenario("UP11", "MoveDuringFinish", UpgradeScenarios::moveDuringFinish));
  }

  /** The nodes get the new program one by one, and one goes back and forth. After {@code finish}, no old program takes part. */
  private static void rollingUpgrade(World world) {
    ClusterSimulation cluster = startOld(world, 1);
    restart(world, cluster, "n1", Level.HIGHEST);
    restart(world, cluster, "n2", Level.HIGHEST);
    expectConflict(world, cluster, "n3 runs an older version");
    restart(world, cluster, "n3", Level.HIGHEST);
    world.advance(Duration.ofSeconds(5));
    require(cluster.levels().of(Registry.META) == Level.FLOOR, LAW, "the level has risen without the operator");
    restart(world, cluster, "n2", Level.FLOOR);
    cluster.expectAllWrites("n2", LIMIT);
    world.node("n2").crash();
    expectConflict(world, cluster, "n2 does not respond");
    world.node("n2").start();
    restart(world, cluster, "n2", Level.HIGHEST);

    cluster.expectDone(LIMIT, () -> cluster.upgrades("n1").finish());
    expectAllRaised(world, cluster);
    restart(world, cluster, "n3", Level.HIGHEST);
    for (RegistryCommand join : List.of(OLD_JOIN, OLD_JOIN.node())) {
      require(execute(world, cluster, join) instanceof RegistryReply.Refused, LAW, "an old node has joined with %s", join);
    }
    world.node("n4").start();
    require(world.kernel().until(() -> cluster.registry().nodes().containsKey("n4"), LIMIT), "Progress", "n4 does not join");
    cluster.expectAllWrites("n4", LIMIT);
  }

  /** An old node registers after all nodes were asked, while a slow link delays the raising of the folders. */
  private static void oldNodeJoins(World world) {
    ClusterSimulation cluster = startOld(world, 1);
    THREE.forEach(node -> restart(world, cluster, node, Level.HIGHEST));
    // n4 has raised its folder, as before each registration, and has stopped since. Only its command is still in the network.
    world.node("n4").disk().folderLevel(Level.FLOOR).raiseTo(Level.FLOOR);
    world.node("n4").start();
    world.node("n4").crash();
    Delay slow = Delay.millis(150, 200);
    world.network().setConditions(world.node("n3"), world.node("n1"), new LinkConditions(slow, slow, 0, 0, 0, 0));
    cluster.expectDone(LIMIT, () -> cluster.admin("n1").transferLeadership(Registry.META, "n1"));
    CompletionStage<AdminReply> finish = cluster.upgrades("n1").finish();
    FolderLevel folder = world.node("n1").disk().folderLevel(Level.HIGHEST);
    require(world.kernel().until(() -> folder.level() > Level.FLOOR, LIMIT), "Progress", "no folder is raised");
    execute(world, cluster, OLD_JOIN);

    AdminReply reply = world.kernel().await(finish);
    require(reply instanceof AdminReply.Conflict(var detail) && detail.contains("n4"), LAW, "finish has ignored n4: %s", reply);
    cluster.expectDone(LIMIT, () -> cluster.placement("n1").remove("n4"));
    cluster.expectDone(LIMIT, () -> cluster.upgrades("n1").finish());
    cluster.expectAllWrites("n2", LIMIT);
  }

  /** Two operators finish at the same time, while messages are lost and nodes crash. */
  private static void finishUnderFailures(World world) {
    RandomGenerator random = world.newRandom();
    ClusterSimulation cluster = startOld(world, 0);
    THREE.forEach(node -> restart(world, cluster, node, Level.HIGHEST));
    world.network().setConditions(LinkConditions.UNRELIABLE);
    for (int round = 0; round < THREE.size(); round++) {
      cluster.upgrades("n1").finish();
      cluster.upgrades("n2").finish();
      world.advance(Duration.ofMillis(random.nextInt(400)));
      restart(world, cluster, THREE.get(random.nextInt(THREE.size())), Level.HIGHEST);
    }
    world.network().setConditions(LinkConditions.RELIABLE);
    cluster.expectDone(LIMIT, () -> cluster.upgrades("n3").finish());
    expectAllRaised(world, cluster);
    cluster.expectAllWrites("n1", LIMIT);
  }

  /** A new cluster needs no operator. A shard moves to a new group while the upgrader still waits for a dead one. */
  private static void newClusterAndNewGroup(World world) {
    ClusterSimulation cluster = ClusterSimulation.of(world, 3, 1).config("flotilla.cluster.balance = off");
    world.nodes().forEach(Node::start);
    write(cluster, "n1", "first");
    expectAllRaised(world, cluster);
    RegistryClient meta = new RegistryClient(cluster.groups("n1"));
    require(world.kernel().until(() -> cluster.registry().nodes().containsKey("n4"), LIMIT), "Progress", "n4 does not join");
    world.advance(Duration.ofSeconds(1));
    world.node("n4").crash();
    world.kernel().await(meta.execute(new RegistryCommand.AddGroup("g3", new TreeSet<>(List.of("n4")), "request", true), LIMIT));
    world.advance(Duration.ofMillis(100));
    cluster.expectDone(LIMIT, () -> cluster.admin("n1").addGroup("g2", new TreeSet<>(THREE)));
    cluster.expectDone(LIMIT, () -> cluster.shards("n1").move("s1", "g2"));
    world.node("n4").start();
    expectAllRaised(world, cluster);
    cluster.expectAllWrites("n2", LIMIT);
  }

  /** A cluster gets a group before {@code finish}, and one while that is interrupted. Both are then down during {@code finish}. */
  private static void newGroupBeforeFinish(World world) {
    ClusterSimulation cluster = ClusterSimulation.of(world, 3, 0).config("flotilla.cluster.balance = off");
    for (Node node : world.nodes()) {
      node.disk().folderLevel(Level.FLOOR);
      node.start();
    }
    write(cluster, "n1", "first");
    cluster.expectDone(LIMIT, () -> cluster.admin("n1").addGroup("g2", new TreeSet<>(List.of("n3"))));
    expectLevel(world, cluster, Level.FLOOR);

    cluster.expectDone(LIMIT, () -> cluster.admin("n1").transferLeadership(Registry.META, "n1"));
    world.advance(Duration.ofSeconds(5));
    world.nodes().forEach(node -> node.disk().folderLevel(Level.FLOOR).raiseTo(Level.HIGHEST));
    cluster.expectDone(LIMIT, () -> cluster.admin("n1").addGroup("g3", new TreeSet<>(List.of("n3"))));
    expectLevel(world, cluster, Level.FLOOR);
    world.advance(Duration.ofSeconds(5));
    world.node("n3").crash();
    world.kernel().await(new LevelClient(cluster.groups("n1")).raise(Registry.META, Level.HIGHEST));
    world.node("n3").start();
    expectAllRaised(world, cluster);
    cluster.expectAllWrites("n2", LIMIT);
  }

  /** A shard moves from a group that has been raised to one that has not. */
  private static void moveDuringFinish(World world) {
    ClusterSimulation cluster = ClusterSimulation.of(world, 3, 0).config("flotilla.cluster.balance = off");
    world.nodes().forEach(node -> node.disk().folderLevel(Level.FLOOR));
    world.nodes().forEach(Node::start);
    write(cluster, "n1", "first");
    cluster.expectDone(LIMIT, () -> cluster.admin("n1").addGroup("g2", new TreeSet<>(THREE)));
    expectLevel(world, cluster, Level.FLOOR);

    for (Node node : world.nodes()) {
      node.pause(Upgrader.NAME);
      node.disk().folderLevel(Level.FLOOR).raiseTo(Level.HIGHEST);
    }
    LevelClient levels = new LevelClient(cluster.groups("n1"));
    List.of(Registry.META, "g1").forEach(group -> world.kernel().await(levels.raise(group, Level.HIGHEST)));
    cluster.expectDone(LIMIT, () -> cluster.shards("n1").move("s1", "g2"));
    world.nodes().forEach(Node::resume);
    cluster.expectAllWrites("n2", LIMIT);
  }

  /** The first raise cannot end until a node that has joined later leads {@code meta}. */
  private static void newcomerLeads(World world) {
    ClusterSimulation cluster = ClusterSimulation.of(world, 3, 1).config("flotilla.cluster.balance = off");
    world.nodes().forEach(Node::start);
    world.nodes().forEach(node -> node.screenWith(message -> !(message instanceof Upgrader.GetVersion)));
    cluster.expectDone(LIMIT, () -> cluster.admin("n1").changeMembers(Registry.META, new TreeSet<>(List.of("n1", "n2", "n4")), new TreeSet<>()));
    cluster.expectDone(LIMIT, () -> cluster.admin("n1").transferLeadership(Registry.META, "n4"));
    world.advance(Duration.ofSeconds(5));
    world.nodes().forEach(node -> node.screenWith(_ -> true));
    expectAllRaised(world, cluster);
  }

  private static ClusterSimulation startOld(World world, int spares) {
    ClusterSimulation cluster = ClusterSimulation.of(world, THREE.size(), spares, 2).config(MANY_SNAPSHOTS);
    for (String node : THREE) {
      cluster.install(node, Installation.of(node).withHighestLevel(Level.FLOOR));
      world.node(node).start();
    }
    write(cluster, "n1", "old");
    return cluster;
  }

  /** Stops the node, writes through another one, starts the node with this program, and waits until it has caught up. */
  private static void restart(World world, ClusterSimulation cluster, String node, int highestLevel) {
    world.node(node).crash();
    write(cluster, node.equals("n1") ? "n2" : "n1", node + "." + world.node(node).incarnation());
    cluster.install(node, Installation.of(node).withHighestLevel(highestLevel));
    world.node(node).start();
    long untilNanos = world.nowNanos() + LIMIT.toNanos();
    while (!world.kernel().await(cluster.admin(node).readiness()).ready()) {
      require(world.nowNanos() < untilNanos, "Progress", "%s does not become ready", node);
      world.advance(Duration.ofMillis(100));
    }
  }

  private static void write(ClusterSimulation cluster, String node, String prefix) {
    IntStream.range(0, WRITES).forEach(number -> {
      cluster.put(node, prefix + "/" + number, prefix);
      cluster.put(node, "filler", FILLER);
    });
  }

  private static RegistryReply execute(World world, ClusterSimulation cluster, RegistryCommand command) {
    return world.kernel().await(new RegistryClient(cluster.groups("n1")).execute(command, LIMIT)).orElseThrow();
  }

  private static void expectConflict(World world, ClusterSimulation cluster, String reason) {
    AdminReply reply = world.kernel().await(cluster.upgrades("n1").finish());
    require(reply instanceof AdminReply.Conflict(var detail) && detail.contains(reason), LAW, "expected '%s': %s", reason, reply);
    int level = world.node("n1").disk().folderLevel(Level.HIGHEST).level();
    require(level == Level.FLOOR, LAW, "finish was refused, but n1 can no longer go back");
  }

  private static void expectAllRaised(World world, ClusterSimulation cluster) {
    expectLevel(world, cluster, Level.HIGHEST);
  }

  private static void expectLevel(World world, ClusterSimulation cluster, int level) {
    BooleanSupplier areRaised = () -> cluster.levels().of(Registry.META) == level
        && cluster.registry().groups().keySet().stream().allMatch(group -> cluster.levels().of(group) == level);
    require(world.kernel().until(areRaised, LIMIT), "Progress", "not all groups reach level %d", level);
  }
}
