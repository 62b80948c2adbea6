package io.flotilla.simulation.scenario.register;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.register.AcceptorProtocol.Question;
import io.flotilla.cluster.register.RegisterEpoch;
import io.flotilla.cluster.register.RegisterReply;
import io.flotilla.cluster.register.RegisterReply.Reason;
import io.flotilla.cluster.register.RegisterService;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.scenario.DutyCrash;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.DiskConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What users and operators see of registers. */
public final class RegisterScenarios {
  private static final String NAME = "site";
  private static final List<String> THREE = List.of("n1", "n2", "n3");
  private static final List<String> NAMES = List.of("a", "b", "c");
  private static final int COUNT = 200;
  /** Half of the time after which a proposer repeats a question. */
  private static final Duration NO_PAUSE = Duration.ofMillis(50);

  private RegisterScenarios() {}

  public static List<Scenario> all() {
    return Stream.concat(Stream.of(
        RegisterStory.of("DU4", "SweepOutlastsItsReplica", 0, RegisterScenarios::sweeperKilled),
        RegisterStory.of("PX1", "ThreeNodesCount", 0, RegisterScenarios::count),
        RegisterStory.of("PX2", "RegistersDoNotPause", 0, RegisterScenarios::noPause),
        RegisterStory.of("PX3", "RegistersRestartWithoutMeta", 0, RegisterScenarios::restartWithoutMeta),
        RegisterStory.of("PX4", "RegistersWithoutRoom", 0, RegisterScenarios::withoutRoom),
        RegisterStory.of("PX5", "QuietSweep", 0, RegisterScenarios::quietSweep),
        RegisterStory.of("PX6", "AcceptorIsDrained", 1, RegisterScenarios::drain),
        RegisterStory.of("PX7", "AcceptorsAreRepaired", 0, RegisterScenarios::repair),
        new Scenario("PX9", "RegistersAfterRecover", RegisterScenarios::recover),
        RegisterStory.of("PX10", "RegistersBesideAWitness", 0, RegisterScenarios::witness).withWitnesses(3),
        RegisterStory.of("PX21", "RegistersWithSlowSyncs", 0, RegisterScenarios::slowSyncs)),
        PaxosScenarios.all().stream()).toList();
  }

  public static Scenario swarm() {
    return RegisterStory.of("SWARM17", "Registers", 1, story -> new RegisterSwarm(story).play());
  }

  private static void count(RegisterStory story) {
    THREE.forEach(node -> story.get(node, NAME));
    List<Integer> shares = story.world.kernel().await(Asks.gather(THREE.stream().map(node -> countFrom(story, node, 0))));
    require(shares.stream().mapToInt(share -> share).sum() == COUNT, "Linearizability", "%s do not add up to %d", shares, COUNT);
    require(Collections.min(shares) >= COUNT / 20, "Fair turns", "the nodes have counted %s", shares);
    long journalBytes = story.world.node("n1").disk().journalBytes(RegisterService.persistenceIdOf("n1"));
    require(journalBytes < 200L * RegisterStory.LIMITS.snapshotAfter(), "Bounded journal", "it has %d bytes", journalBytes);
  }

  /** Returns the number of the node's successful writes. */
  private static CompletionStage<Integer> countFrom(RegisterStory story, String node, long version) {
    if (version >= COUNT) {
      return CompletableFuture.completedFuture(0);
    }
    return story.begin(node, NAME, new Call.Cas(version, story.newValue())).thenCompose(reply -> {
      if (reply instanceof RegisterReply.Written(var next)) {
        return countFrom(story, node, next).thenApply(later -> later + 1);
      }
      story.world.check(reply instanceof RegisterReply.VersionMismatch, "Known outcomes", "%s without a fault", reply);
      return countFrom(story, node, reply instanceof RegisterReply.VersionMismatch(var current) ? current : COUNT);
    });
  }

  private static void noPause(RegisterStory story) {
    story.put("n1", NAME);
    for (Node node : story.world.nodes()) {
      List<String> others = THREE.stream().filter(other -> !other.equals(node.id())).toList();
      node.pause();
      expectNoPause(story, others);
      node.resume();
      story.world.network().disconnect(node);
      expectNoPause(story, others);
      story.world.network().reconnect(node);
      node.crash();
      expectNoPause(story, others);
      node.start();
      story.advance(20);
    }
    for (Node node : story.world.nodes()) {
      node.disk().freeze();
      expectNoPause(story, THREE);
      node.disk().thaw();
      story.advance(20);
    }
  }

  private static void expectNoPause(RegisterStory story, List<String> nodes) {
    for (String node : nodes) {
      long startNanos = story.world.nowNanos();
      story.get(node, NAME);
      story.put(node, NAME);
      expectNames(story, node, List.of(NAME));
      Duration took = Duration.ofNanos(story.world.nowNanos() - startNanos);
      require(took.compareTo(NO_PAUSE) < 0, "No pause", "%s took %s", node, took);
    }
  }

  /** All nodes lose power right after a write. Two return, and answer long before an election could end. */
  private static void restartWithoutMeta(RegisterStory story) {
    IntStream.range(0, 1 + story.world.random().nextInt(RegisterStory.LIMITS.snapshotAfter())).forEach(_ -> story.put("n1", NAME));
    story.world.nodes().forEach(node -> node.disk().become(DiskConditions.SLOW));
    story.put("n1", NAME);
    story.world.nodes().forEach(Node::crash);
    story.world.nodes().forEach(node -> node.disk().become(DiskConditions.FAST));
    List<String> returning = List.of("n2", "n3");
    returning.forEach(node -> story.world.node(node).start());
    story.advance(5);
    expectNames(story, "n3", List.of(NAME));
    expectNoPause(story, returning);
  }

  private static void withoutRoom(RegisterStory story) {
    IntStream.range(0, RegisterStory.LIMITS.maxValues()).forEach(number -> story.put("n1", "r" + number));
    expectRefusal(story, Reason.TOO_MANY_NAMES);
    story.put("n2", "r0");
    story.delete("n2", "r0");
    story.world.node("n1").disk().become(DiskConditions.FAST.with(DiskConditions.Space.LITTLE));
    story.put("n1", NAME);
    story.world.node("n2").disk().become(DiskConditions.FAST.with(DiskConditions.Space.LITTLE));
    expectRefusal(story, Reason.DISKS_FULL);
    story.get("n1", NAME);
    story.delete("n1", NAME);
    story.world.node("n1").disk().become(DiskConditions.FAST);
    story.world.node("n2").disk().become(DiskConditions.FAST.with(DiskConditions.Space.NONE));
    story.put("n1", NAME);
    story.get("n3", NAME);
  }

  /** Both phases fit into the request's limit only if no sync is wasted. */
  private static void slowSyncs(RegisterStory story) {
    story.put("n1", NAME);
    story.world.slowAllSyncs(1_500);
    THREE.forEach(node -> story.put(node, NAME));
    story.get("n2", NAME);
  }

  /** One disk is always slower than a proposer's first timeout. */
  private static void quietSweep(RegisterStory story) {
    story.put("n1", NAME);
    Node slow = story.world.node(story.cluster.leader(Registry.META).equals(Optional.of("n3")) ? "n2" : "n3");
    slow.disk().become(new DiskConditions(Delay.millis(110, 120), DiskConditions.FAST.read(), DiskConditions.Space.ENOUGH));
    NAMES.forEach(name -> story.put("n2", name));
    story.awaitSweepAfter(() -> NAMES.forEach(name -> story.delete("n3", name)));
    THREE.forEach(node -> require(story.namesOn(node) == 1, "No tombstones", "%s has %d names", node, story.namesOn(node)));
    RegisterEpoch swept = story.epoch();
    story.advance(2500);
    require(story.epoch().equals(swept), "Rest", "an idle cluster has swept again");
    expectNames(story, "n2", List.of(NAME));
  }

  private static void drain(RegisterStory story) {
    story.put("n1", NAME);
    story.beginLoad(NAMES, 100);
    story.hold((_, question) -> question instanceof Question.ListNames);
    story.cluster.placement("n2").drain("n1", Duration.ZERO);
    story.await("n1 has no replicas", () -> story.cluster.registry().groupsOn("n1").isEmpty());
    ClusterAdmin.AdminReply early = story.world.kernel().await(story.cluster.placement("n2").remove("n1"));
    require(early instanceof ClusterAdmin.AdminReply.Conflict, "Drained after the sweep", "the removal gets %s", early);
    story.holdNothing();
    story.cluster.expectDone(RegisterStory.LIMIT, () -> story.cluster.placement("n2").drain("n1", RegisterStory.LIMIT));
    story.await("n1 drops its table", () -> story.namesOn("n1") == 0);
    List.of("n1", "n2").forEach(node -> story.world.node(node).crash());
    story.get("n4", NAME);
  }

  private static void repair(RegisterStory story) {
    story.put("n1", NAME);
    story.beginLoad(NAMES, 100);
    story.replaceDisk("n1", "n3");
    story.replaceDisk("n2", "n3");
    story.world.node("n3").crash();
    story.get("n1", NAME);
  }

  /** Only one of the three survivors has the last write. */
  private static void recover(World world) {
    new RegisterStory(world, ClusterSimulation.of(world, 6, 0).config("flotilla.cluster.replication-factor = 6")).play(story -> {
      story.askOnly("n3", "n4", "n5", "n6");
      story.put("n1", NAME);
      story.advance(500);
      SortedSet<String> lost = new TreeSet<>(List.of("n4", "n5", "n6"));
      lost.forEach(node -> world.node(node).crash());
      story.holdNothing();
      world.kernel().await(story.cluster.recovery("n1").recover(lost));
      story.awaitAcceptors("n1", "n2", "n3");
      world.node("n3").crash();
      story.get("n2", NAME);
    });
  }

  /** Both data nodes must answer. If one loses its disk, the other one still has all values. */
  private static void witness(RegisterStory story) {
    story.put("n1", NAME);
    story.awaitAcceptors("n1", "n2");
    story.askOnly("n1");
    expectRefusal(story, Reason.NO_QUORUM);
    story.holdNothing();
    story.replaceDisk("n2", "n1");
    story.get("n2", NAME);
  }

  private static void expectRefusal(RegisterStory story, Reason reason) {
    RegisterReply reply = story.call("n1", NAME, new Call.Put(story.newValue()));
    require(reply.equals(new RegisterReply.NotApplied(reason)), "Limits", "%s instead of %s", reply, reason);
  }

  private static void expectNames(RegisterStory story, String node, List<String> names) {
    RegisterReply reply = story.list(node);
    require(reply instanceof RegisterReply.Listed listed && listed.names().equals(names), "Progress", "%s lists %s", node, reply);
  }

  private static void sweeperKilled(RegisterStory story) {
    story.put("n1", "kept");
    story.sweep("n1");
    story.awaitSweepAfter(() -> {
      story.causeSweep("n1");
      story.await("a sweep begins", () -> story.epoch().isSweeping());
      DutyCrash.killLeader(story.world, story.cluster, "register-sweeper");
    });
    story.get("n2", "kept");
    story.sweep("n2");
  }
}
