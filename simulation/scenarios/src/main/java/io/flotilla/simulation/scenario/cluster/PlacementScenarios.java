package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.admin.RegistryChanges;
import io.flotilla.cluster.placement.Plan;
import io.flotilla.cluster.placement.PlanStep;
import io.flotilla.cluster.planner.Reporter;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.sharding.ShardLoad;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.cluster.PlannerStory.Stage;
import io.flotilla.simulation.world.Node;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Nodes join, are drained, fail and return. The planner must keep the groups in all zones and spread the work, while clients use the keys. */
public final class PlacementScenarios {
  private static final int GROUPS = 6;
  /** n3 is the only node in its zone, until n6 starts. */
  private static final Stage FIVE_NODES = new Stage(5, 1, GROUPS, GROUPS, "");
  private static final String SIX = "flotilla.cluster.replication-factor = 6";
  private static final Stage CROWDED_ZONE = new Stage(6, 2, 1, 1, SIX, List.of("a", "a", "a", "a", "b", "c", "b", "c"));

  private PlacementScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        PlannerStory.of("PL1", "NodeJoins", FIVE_NODES, PlacementScenarios::join),
        PlannerStory.of("PL2", "NodeIsDrained", FIVE_NODES, PlacementScenarios::drain),
        PlannerStory.of("PL3", "NodeIsLost", FIVE_NODES, PlacementScenarios::repair),
        PlannerStory.of("PL4", "RepairMustWait", FIVE_NODES, PlacementScenarios::repairMustWait),
        PlannerStory.of("PL5", "RollingRestart", new Stage(3, 0, GROUPS, 1, ""), PlacementScenarios::rollingRestart),
        PlannerStory.of("PL6", "StoreGrows", new Stage(3, 0, 3, 1, "flotilla.kv.max-shard-size = 2 KiB"), PlacementScenarios::growth),
        PlannerStory.of("PL7", "AllFoundersLeave", new Stage(3, 3, 1, 1, ""), PlacementScenarios::foundersLeave),
        PlannerStory.of("PL8", "NewNodeDies", FIVE_NODES, PlacementScenarios::newNodeDies),
        PlannerStory.of("PL9", "SixReplicasSpreadOverZones", CROWDED_ZONE, PlacementScenarios::spreadSix),
        PlannerStory.of("PL10", "SixReplicasGrowNodeByNode", new Stage(3, 2, 1, 1, SIX), PlacementScenarios::growToSix),
        PlannerStory.of("PL11", "DiskKeepsStalling", new Stage(3, 0, 3, 1, ""), PlacementScenarios::stalls),
        PlannerStory.of("PL12", "FollowersServeReads", new Stage(3, 0, 2, 1, ""), PlacementScenarios::readsAtFollower));
  }

  /** The new node gets exactly the replicas that the dry run showed. A pinned group stays, and an outdated plan has no effect. */
  private static void join(PlannerStory story) {
    story.store().useKeysUntilEnd(2, 20);
    story.done(() -> story.admin().changeMembers("g1", new TreeSet<>(List.of("n1", "n2", "n4")), new TreeSet<>()));
    story.settle();
    long oldNumber = story.registry().number();
    story.done(() -> story.placement().setBalancing(false));
    story.world().node("n6").start();
    story.store().advance(3000);
    List<String> shown = story.overview().plan().steps().stream().map(PlanStep::change).filter(change -> change.contains("add n6"))
        .map(change -> change.substring(0, change.indexOf(':'))).sorted().toList();
    require(story.replicasOn("n6") == 0, "Contract", "replicas move although the balance is off");
    story.done(() -> story.placement().setBalancing(true));
    story.settle();
    require(shown.size() >= 2 && story.registry().groupsOn("n6").equals(shown), "Placement", "n6 has %s, but the dry run showed %s",
        story.registry().groupsOn("n6"), shown);
    story.refused(story.store().changes().execute(new RegistryCommand.Planned(oldNumber, List.of(new RegistryCommand.UnpinGroup("g1")))), "the plan");
    story.done(() -> story.placement().unpin("g1"));
    story.settle();
    story.expectAllZones();
  }

  /** Some node fails during the drain. The removed node keeps running, and must not join again. */
  private static void drain(PlannerStory story) {
    RandomGenerator random = story.world().newRandom();
    story.store().useKeysUntilEnd(2, 20);
    story.refused(story.placement().drain("n3", Duration.ZERO), "last active node in zone 'c'");
    story.refused(story.placement().remove("n1"), "before it is drained");
    story.world().after(Duration.ofMillis(random.nextInt(1000)), () -> ShardSwarm.fail(story.world().node("n" + (1 + random.nextInt(5))), random));
    story.done(() -> story.placement().drain("n1", RegistryChanges.WAIT));
    story.done(() -> story.placement().remove("n1"));
    story.store().advance(6000);
    story.settle();
    story.expectAllZones();
    require(story.replicasOn("n1") == 0, "Placement", "the removed node has replicas again");
  }

  private static void repair(PlannerStory story) {
    story.store().useKeysUntilEnd(2, 50);
    int replicas = story.replicasOn("n2");
    story.world().node("n2").crash();
    story.world().advance(PlannerStory.REPAIR_AFTER);
    require(story.replicasOn("n2") == replicas, "Repair", "n2 is replaced before repair-after");
    story.store().expect(() -> story.registry().groupsOn("n2").equals(List.of(Registry.META)), "n2 is not replaced");
    story.expectAllZones();
    story.refused(story.admin().changeMembers(Registry.META, new TreeSet<>(List.of("n1", "n2")), new TreeSet<>()), "no majority");
    story.expectWaiting("add a node"); // meta has a replica on each of the five nodes
    story.world().node("n2").start();
    story.store().expect(() -> story.replicasOn("n2") == replicas, "n2 does not get its share again");
  }

  /** Two silent nodes are not replaced. If one of them is paused, only the other is replaced, until the pause ends. */
  private static void repairMustWait(PlannerStory story) {
    story.world().node("n1").crash();
    story.world().node("n4").crash();
    story.world().advance(PlannerStory.REPAIR_AFTER.plusSeconds(12));
    require(!isLost(story, "n1") && !isLost(story, "n4"), "Repair", "a node counts as lost while another one is silent");
    story.expectWaiting("silent at the same time");
    story.done(() -> story.placement().pause("n1", Duration.ofSeconds(10)));
    story.store().advance(9000);
    require(!isLost(story, "n1") && isLost(story, "n4"), "Repair", "only n4 should count as lost: %s", story.registry().nodes());
    story.store().expect(() -> isLost(story, "n1"), "the pause does not end");
    for (String dead : List.of("n1", "n4")) {
      story.done(() -> story.placement().drain(dead, RegistryChanges.WAIT));
      story.done(() -> story.placement().remove(dead));
    }
  }

  private static boolean isLost(PlannerStory story, String node) {
    return story.registry().nodes().get(node).state() == NodeState.LOST;
  }

  private static void rollingRestart(PlannerStory story) {
    List<String> nodes = List.of("n1", "n2", "n3");
    story.refused(story.placement().drain("n1", Duration.ZERO), "add a node first");
    for (String node : nodes) {
      story.world().node(node).crash();
      story.store().advance(1500);
      story.world().node(node).start();
      story.store().advance(1500);
    }
    story.store().advance(30_000);
    story.awaitNoStep(_ -> true);
    List<String> leaders = story.storeGroups().stream().flatMap(group -> story.cluster().leader(group.id()).stream()).toList();
    nodes.forEach(node -> require(Collections.frequency(leaders, node) == GROUPS / nodes.size(), "Placement", "the leaders are %s", leaders));
  }

  /** Between the stalls, the node's replicas have caught up, and it leads fewer groups than the others. */
  private static void stalls(PlannerStory story) {
    story.store().expect(() -> leads(story, "n2"), "n2 gets no leadership");
    for (int stall = 0; stall < 2; stall++) {
      story.world().node("n2").disk().freeze();
      story.store().advance(15_000);
      require(!leads(story, "n2"), "Placement", "n2 leads with a stalled disk");
      require(story.neededNodes().equals(List.of("n1", "n3")), "Placement", "n1 or n3 counts as dispensable");
      require(Plan.nodesFor(story.overview().survey(), "g9").isEmpty(), "Placement", "n2 would get a new replica");
      story.store().readAndAppend();
      story.world().node("n2").disk().thaw();
      story.awaitTolerance();
      story.store().advance(12_000);
      require(!leads(story, "n2"), "Placement", "n2 leads again soon after a stall");
      story.expectWaiting("n2 was stalled");
    }
  }

  /** The leader counts the writes, so a follower reports only its reads. */
  private static void readsAtFollower(PlannerStory story) {
    story.done(() -> story.placement().setBalancing(false));
    story.store().advance(3000);
    String follower = story.cluster().leader("g1").equals(Optional.of("n1")) ? "n2" : "n1";
    long ofWrites = reportedLoad(story, follower, () -> story.cluster().put(follower, "key", "value"));
    long ofReads = reportedLoad(story, follower, () -> story.world().kernel().await(story.cluster().client(follower).get("key")));
    require(ofWrites == 0 && ofReads > 0, "Placement", "%s reports %d for writes, and %d for reads", follower, ofWrites, ofReads);
  }

  /** The sum of a few reports, because the planner may take an operation into its own. */
  private static long reportedLoad(PlannerStory story, String node, Runnable operation) {
    long load = 0;
    for (int i = 0; i < 5; i++) {
      operation.run();
      CompletableFuture<Reporter.Report> report = new CompletableFuture<>();
      story.world().node(node).deliver(Reporter.NAME, new Reporter.GetReport(story.world().ref("report", report::complete)));
      load += story.world().kernel().await(report).shards().stream().mapToLong(ShardLoad::operationsPerSecond).sum();
    }
    return load;
  }

  private static boolean leads(PlannerStory story, String node) {
    return story.storeGroups().stream().flatMap(group -> story.cluster().leader(group.id()).stream()).anyMatch(node::equals);
  }

  /** Each unit is larger than a shard should be, and must stay whole nevertheless. */
  private static void growth(PlannerStory story) {
    for (int key = 0; key < 30; key++) {
      story.cluster().put("n1", "{user%d}%d".formatted(key % 6, key), "x".repeat(500));
    }
    story.store().advance(6000);
    story.settle();
    story.storeGroups().forEach(group -> require(story.store().shards().countOf(group.id()) >= 2, "Placement", "%s", story.store().shards()));
    story.cluster().expectAllWrites("n2", ShardStory.LIMIT);
  }

  /** The nodes' configuration names only the founders. After a restart, the other nodes must still find each other. */
  private static void foundersLeave(PlannerStory story) {
    for (int number = 1; number <= 3; number++) {
      String founder = "n" + number;
      story.world().node("n" + (number + 3)).start();
      story.settle();
      story.retire(founder);
    }
    List<Node> heirs = Stream.of("n4", "n5", "n6").map(story.world()::node).toList();
    heirs.forEach(Node::crash);
    heirs.forEach(Node::start);
    story.settle();
    story.expectAllZones();
  }

  /** 4 + 1 + 1 becomes 2 + 2 + 2, which survives the loss of the crowded zone. */
  private static void spreadSix(PlannerStory story) {
    Stream.of("n7", "n8").map(story.world()::node).forEach(Node::start);
    story.settle();
    story.registry().groups().values().forEach(group -> story.expectZones(group, "a", "a", "b", "b", "c", "c"));
    Stream.of("n1", "n2", "n3", "n4").map(story.world()::node).forEach(Node::crash);
    story.store().readAndAppend();
  }

  /** The groups should have five replicas, but only four nodes can take one. */
  private static void growToSix(PlannerStory story) {
    story.done(() -> story.placement().setBalancing(false));
    Stream.of("n4", "n5").map(story.world()::node).forEach(Node::start);
    story.done(() -> story.placement().pause("n5", Duration.ofHours(1)));
    story.done(() -> story.placement().setBalancing(true));
    story.awaitNoStep(step -> step.subject() == PlanStep.Subject.REPLICAS && !step.change().endsWith("grow"));
    story.expectVoters("n1", "n2", "n3", "n4");
  }

  private static void newNodeDies(PlannerStory story) {
    story.world().node("n6").start();
    story.world().kernel().until(() -> story.replicasOn("n6") > 0, ShardStory.LIMIT);
    story.world().node("n6").crash();
    story.store().advance(3000);
    story.expectWaiting("n6 is silent");
    story.settle();
    story.expectAllZones();
  }
}
