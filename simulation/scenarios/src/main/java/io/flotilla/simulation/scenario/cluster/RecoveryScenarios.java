package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;
import static io.flotilla.simulation.scenario.cluster.RecoveryStory.ALL_GROUPS;

import io.flotilla.cluster.machines.MachineService;
import io.flotilla.cluster.recovery.RecoveryReply;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.codec.Level;
import io.flotilla.kv.KvReply;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.cluster.Installation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Half of the nodes are lost, and an operator runs {@code recover}. The seed chooses the nodes, and the step at which more goes wrong. */
public final class RecoveryScenarios {
  private static final List<String> NONE = List.of();

  private RecoveryScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        RecoveryStory.of("RV1", "A zone and one more node are lost", 6, RecoveryScenarios::zoneAndNode),
        RecoveryStory.of("RV2", "The lost nodes return during a recovery", 4, RecoveryScenarios::lostNodesReturn),
        RecoveryStory.of("RV3", "Survivors crash during a recovery", 4, RecoveryScenarios::survivorsCrash),
        RecoveryStory.of("RV4", "Nodes are lost during a change of members", 4, RecoveryScenarios::duringChange),
        RecoveryStory.of("RV5", "A recovery changes only the groups with exactly half", 4, RecoveryScenarios::otherGroupsStay),
        RecoveryStory.of("RV6", "Refused recoveries change nothing", 4, RecoveryScenarios::refusals),
        RecoveryStory.of("RV7", "Each of two nodes is lost in turn", 2, RecoveryScenarios::twoNodes),
        new Scenario("RV8", "No recovery at level 1", RecoveryScenarios::atFirstLevel),
        new Scenario("RV9", "A recovery includes the groups of services", RecoveryScenarios::ofService),
        RecoveryStory.of("RV10", "A recovery that runs out of time says what it waits for", 4, RecoveryScenarios::outOfTime));
  }

  private static void zoneAndNode(RecoveryStory story) {
    story.transferUntilEnd();
    if (story.random.nextBoolean()) {
      story.crash(story.lost.subList(0, 2));
    } else { // Only one survivor gets the last writes.
      story.crash(story.survivors.subList(1, 3));
    }
    story.write();
    story.store.advance(story.random.nextInt(100));
    story.loseHalf();
    story.start(story.survivors);
    story.expectRecovery(story.lost, ALL_GROUPS, NONE);
    story.expectOnSurvivors();
  }

  private static void lostNodesReturn(RecoveryStory story) {
    story.transferUntilEnd();
    story.write();
    story.loseHalf();
    CompletableFuture<RecoveryReply> request = story.recoverUpToAnyStep();
    story.bringBack();
    RecoveryReply reply = story.world.kernel().await(request);
    boolean hasRecovered = reply instanceof RecoveryReply.Finished finished && finished.unrecoverable().isEmpty();
    require(hasRecovered || reply instanceof RecoveryReply.Conflict, "Contract", "the recovery ends as %s", reply);
    story.expectGrowth();
  }

  private static void survivorsCrash(RecoveryStory story) {
    story.write();
    story.loseHalf();
    var _ = story.recoverUpToAnyStep();
    story.crash(story.random.nextBoolean() ? story.survivors : List.of(story.anyOf(story.survivors)));
    story.store.advance(story.random.nextInt(500));
    story.start(story.survivors);
    story.recover(story.lost);
    story.expectOnSurvivors();
  }

  /** The group shrinks or grows. Half of its old voters survive, and half or more of its new ones, or the other way round. */
  private static void duringChange(RecoveryStory story) {
    String group = story.anyOf(ALL_GROUPS);
    List<String> few = story.allNodes().subList(1, 3 + story.random.nextInt(2));
    boolean grows = story.random.nextBoolean();
    if (grows) {
      story.pin(group, few);
    }
    story.write();
    story.beginChange(group, grows ? story.allNodes() : few);
    story.store.advance(story.random.nextInt(grows ? 60 : 15));
    story.loseHalf();
    RecoveryReply.Finished reply = story.recover(story.lost);
    require(reply.unrecoverable().isEmpty(), "Contract", "the recovery ends as %s", reply);
    story.crash(story.survivors); // They forget the names, so the groups must work by their own majorities.
    story.start(story.survivors);
  }

  private static void otherGroupsStay(RecoveryStory story) {
    story.pin("g1", story.allNodes().subList(0, 3));
    story.pin("g2", story.allNodes().subList(1, 4));
    story.write();
    GroupEntry withOneOfThree = story.group("g1");
    story.loseHalf();
    story.expectRecovery(story.lost, List.of(Registry.META), List.of("g1"));
    require(story.group("g1").equals(withOneOfThree), "Contract", "an unrecoverable group was changed: %s", story.group("g1"));
    require(story.group("g2").desired().voters().size() == 3, "Contract", "a group with a majority has shrunk: %s", story.group("g2"));
    story.bringBack();
  }

  private static void refusals(RecoveryStory story) {
    story.write();
    Registry before = story.cluster.registry();
    String first = story.lost.getFirst();
    story.crash(List.of(first));
    expectRefusal(story.world, story.request(List.of(first, "n9")), "[n9] does not exist");
    expectRefusal(story.world, story.request(story.lost), "reachable: " + story.lost.getLast());
    story.crash(story.lost);
    expectRefusal(story.world, story.request(List.of(first)), "not named as lost: " + story.lost.getLast());
    List<String> allButOne = story.allNodes().subList(0, 3);
    story.crash(allButOne);
    expectRefusal(story.world, story.request(story.allNodes()), "reachable: " + story.survivors.getLast());
    story.expectRecovery(allButOne, NONE, ALL_GROUPS);
    story.start(allButOne);
    story.write();
    require(story.cluster.registry().equals(before), "Contract", "the registry has changed to %s", story.cluster.registry());
  }

  /** The second loss comes within a minute. If the first names were still in force, the lost node could commit alone. */
  private static void twoNodes(RecoveryStory story) {
    story.write();
    story.loseHalf();
    story.expectRecovery(story.lost, ALL_GROUPS, NONE);
    story.write();
    story.expectRecovery(story.lost, NONE, NONE);
    story.bringBack();
    story.expectGrowth();
    story.crash(story.lost);
    story.store.advance(2000);
    KvReply alone = story.world.kernel().await(story.cluster.client(story.door()).put("alone", new byte[1]));
    require(!(alone instanceof KvReply.Written), "Contract", "one of two voters has acknowledged a write");
    story.crash(story.survivors);
    story.start(story.lost);
    expectRecovered(story.world, story.cluster.recovery(story.lost.getFirst()).recover(new TreeSet<>(story.survivors)), ALL_GROUPS);
    story.start(story.survivors);
  }

  private static void atFirstLevel(World world) {
    ClusterSimulation cluster = ClusterSimulation.of(world, 2, 0);
    world.nodes().forEach(node -> cluster.install(node.id(), Installation.of(node.id()).withHighestLevel(Level.FIRST)));
    world.nodes().forEach(Node::start);
    cluster.put("n1", "old", "value");
    world.nodes().forEach(Node::crash);
    cluster.install("n1", Installation.of("n1"));
    world.node("n1").start();
    expectRefusal(world, cluster.recovery("n1").recover(new TreeSet<>(Set.of("n2"))), "this node has level 1");
  }

  private static void ofService(World world) {
    ClusterSimulation cluster = ClusterSimulation.of(world, 2, 0)
        .with(node -> new MachineService(node, Map.of("tally", () -> new TallyMachine(world))));
    world.nodes().forEach(Node::start);
    require(world.kernel().until(() -> cluster.registry().groups().containsKey("tally_1"), ShardStory.LIMIT), "Progress", "tally_1 is not created");
    world.advance(Duration.ofMillis(world.random().nextInt(1000))); // The group may not have had a leader yet.
    world.node("n2").crash();
    expectRecovered(world, cluster.recovery("n1").recover(new TreeSet<>(Set.of("n2"))), List.of("g1", Registry.META, "tally_1"));
  }

  private static void outOfTime(RecoveryStory story) {
    story.write();
    story.crash(story.lost);
    CompletableFuture<RecoveryReply> request = story.request(story.lost);
    story.store.advance(1500); // The survivors have answered.
    story.crash(List.of(story.door()));
    RecoveryReply reply = story.world.kernel().await(request);
    require(reply instanceof RecoveryReply.InProgress progress && progress.detail().contains(story.door()), "Contract",
        "the recovery should wait for %s: %s", story.door(), reply);
    story.start(story.survivors);
    story.expectRecovery(story.lost, ALL_GROUPS, NONE);
  }

  private static void expectRecovered(World world, CompletionStage<RecoveryReply> request, List<String> groups) {
    RecoveryReply reply = world.kernel().await(request);
    require(reply.equals(new RecoveryReply.Finished(groups, NONE)), "Contract", "%s should be recovered: %s", groups, reply);
  }

  private static void expectRefusal(World world, CompletionStage<RecoveryReply> request, String reason) {
    RecoveryReply reply = world.kernel().await(request);
    require(reply.toString().contains(reason), "Contract", "expected a refusal with '%s': %s", reason, reply);
  }
}
