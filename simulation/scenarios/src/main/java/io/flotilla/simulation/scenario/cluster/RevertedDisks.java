package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.codec.Level;
import io.flotilla.raft.actor.ReplicaSpec;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.cluster.Installation;
import io.flotilla.simulation.world.Disk;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Nodes restart from older copies of their disks. Raft assumes that this never happens, so its laws are not checked. */
final class RevertedDisks {
  private static final String LAW = "Quarantine";
  private static final String GROUP = "g1";
  private static final List<String> GROUPS = List.of(GROUP, Registry.META);
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration TO_NOTICE = Duration.ofSeconds(20);

  private final World world;
  private final ClusterSimulation cluster;

  /** n1 leads both groups. n4 is not started. */
  private RevertedDisks(World world, int level) {
    this.world = world;
    cluster = ClusterSimulation.of(world, 3, 1).config("flotilla.cluster { balance = off, repair-after = 30 s }");
    List.of("n1", "n2", "n3", "n4").forEach(node -> cluster.install(node, Installation.of(node).withHighestLevel(level)));
    start("n1", "n2", "n3");
    cluster.put("n1", "a", "old");
    GROUPS.forEach(group -> lead(group, "n1"));
    world.advance(Duration.ofSeconds(2));
    cluster.suspendLawsOfRaft();
  }

  static void lostLog(World world) {
    RevertedDisks story = new RevertedDisks(world, Level.HIGHEST);
    story.revertAfterWrites("n2");
    GROUPS.forEach(group -> story.expectQuarantine(group, "n2", "has lost its log"));
    story.crash("n2");
    story.start("n4");
    world.advance(LIMIT); // The planner counts n2 as lost.
    story.start("n2");
    GROUPS.forEach(group -> story.expectQuarantine(group, "n2", "has lost its log"));
    story.cluster.expectAllWrites("n2", LIMIT);
    story.repair("n2");
    story.crash("n1");
    story.cluster.expectAllWrites("n2", LIMIT);
  }

  /** Either n3 is reverted too, or it is down. */
  static void neededFollower(World world) {
    RevertedDisks story = new RevertedDisks(world, Level.HIGHEST);
    story.revertAfterWrites("n2", "n3");
    if (world.newRandom().nextBoolean()) {
      story.crash("n3");
    }
    world.advance(TO_NOTICE);
    require(GROUPS.stream().allMatch(group -> story.cluster.leader(group).isPresent()), LAW, "a group has lost its quorum");
    story.write("n1", "later", 1);
    story.cluster.expectAllWrites("n2", LIMIT);
  }

  /** Below the floor, no node asks another one for a quarantine. */
  static void belowTheFloor(World world) {
    RevertedDisks story = new RevertedDisks(world, Level.FLOOR - 1);
    story.revertAfterWrites("n2");
    world.advance(TO_NOTICE);
    require(story.reasonsOf("n2").isEmpty(), LAW, "n2 has not got its log again: %s", story.reasonsOf("n2"));
    story.cluster.expectAllWrites("n2", LIMIT);
  }

  static void contradictedLog(World world) {
    RevertedDisks story = new RevertedDisks(world, Level.HIGHEST);
    story.loseWritesThatOnlyN1Keeps();
    story.expectQuarantine(GROUP, "n1", "contradicts its committed entry");
    story.cluster.expectAllWrites("n1", LIMIT);
    story.repair("n1");
    story.lead(GROUP, "n1");
    story.cluster.expectAllWrites("n1", LIMIT);
  }

  /** Only g1 loses its majority, because n4 has taken the place of n3 there. */
  static void repairWithoutMajority(World world) {
    RevertedDisks story = new RevertedDisks(world, Level.HIGHEST);
    story.start("n4");
    story.cluster.expectDone(LIMIT,
        () -> story.cluster.admin("n1").changeMembers(GROUP, new TreeSet<>(List.of("n1", "n2", "n4")), new TreeSet<>()));
    story.revertAfterWrites("n2");
    story.expectQuarantine(GROUP, "n2", "has lost its log");
    story.crash("n4");
    story.expectRefusal("n2", "n2", "g1 has no majority");
    story.start("n4");
    story.repair("n2");
  }

  private void loseWritesThatOnlyN1Keeps() {
    crash("n3");
    Runnable revert = world.node("n2").disk().takeImage();
    for (int i = 0; i < 6; i++) { // The cluster must not expect to find these keys later.
      var _ = world.kernel().await(cluster.client("n1").put("lost" + i, new byte[1]));
    }
    crash("n1", "n2");
    revert.run();
    start("n2", "n3");
    write("n2", "other", 20);
    start("n1");
  }

  private void expectRefusal(String asked, String node, String reason) {
    AdminReply reply = world.kernel().await(cluster.admin(asked).repairNode(node));
    require(reply instanceof AdminReply.Conflict(var detail) && detail.contains(reason), LAW, "the repair ends with %s", reply);
  }

  private void revertAfterWrites(String... nodes) {
    List<Runnable> reverts = Stream.of(nodes).map(node -> world.node(node).disk().takeImage()).toList();
    write("n1", "new", 6);
    cluster.expectDone(LIMIT, () -> cluster.placement("n1").setBalancing(false));
    world.advance(Duration.ofMillis(100 + world.newRandom().nextInt(1000)));
    crash(nodes);
    reverts.forEach(Runnable::run);
    start(nodes);
  }

  private void expectQuarantine(String group, String node, String reason) {
    world.advance(TO_NOTICE);
    List<String> reasons = reasonsOf(node);
    require(reasons.stream().anyMatch(text -> text.startsWith(group) && text.contains(reason)), LAW, "%s reports %s", node, reasons);
    require(cluster.registry().groups().get(group).isQuarantinedOn(node), LAW, "the registry lacks the quarantine of %s", group);
    String role = world.kernel().await(cluster.admin(node).localReplicas()).get(group).role();
    require(role.equals("stopped"), LAW, "the quarantined replica of %s is a %s", group, role);
  }

  private void repair(String node) {
    Disk disk = world.node(node).disk();
    String former = ReplicaSpec.persistenceId(GROUP, cluster.registry().groups().get(GROUP).peer(node));
    long bytes = disk.journalBytes(former);
    cluster.expectDone(LIMIT, () -> cluster.admin(node).repairNode(node));
    require(reasonsOf(node).isEmpty(), LAW, "after its repair, %s reports %s", node, reasonsOf(node));
    require(bytes > 0 && disk.copiedJournalBytes(former) == bytes, LAW, "%s was erased without a copy", former);
  }

  private List<String> reasonsOf(String node) {
    return world.kernel().await(cluster.admin(node).readiness()).reasons();
  }

  private void lead(String group, String node) {
    cluster.expectDone(LIMIT, () -> cluster.admin(node).transferLeadership(group, node));
  }

  private void write(String node, String value, int count) {
    for (int i = 0; i < count; i++) {
      cluster.put(node, "key" + i, value);
    }
  }

  private void start(String... nodes) {
    Stream.of(nodes).forEach(node -> world.node(node).start());
  }

  private void crash(String... nodes) {
    Stream.of(nodes).forEach(node -> world.node(node).crash());
  }
}
