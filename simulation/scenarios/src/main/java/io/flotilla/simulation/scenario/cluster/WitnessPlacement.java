package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.placement.PlanStep;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.simulation.cluster.Installation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.cluster.PlannerStory.Stage;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The nodes of a cluster with a witness change. It begins with n1 in zone a, n2 in b, and the witness in c. */
public final class WitnessPlacement {
  private static final String WITNESS = "n3.witness";
  private static final String SNAPSHOTS = "flotilla.raft { snapshot-after-entries = 10, retain-log-size = 0 }";
  /** The spares n4 to n6 are in the zones a to c. */
  private static final Stage STAGE = new Stage(3, 3, 1, 1, SNAPSHOTS);
  private static final Stage QUICK_REPAIR = new Stage(3, 3, 1, 1, SNAPSHOTS + ", flotilla.cluster.repair-after = 1 s");

  private WitnessPlacement() {}

  public static List<Scenario> all() {
    return List.of(
        PlannerStory.of("WC6", "WitnessAndDataNodesAreDrained", STAGE, WitnessPlacement::drainEach).withWitnesses(3, 6),
        PlannerStory.of("WC7", "WitnessAndDataNodesAreLost", QUICK_REPAIR, WitnessPlacement::loseEach).withWitnesses(3, 6),
        PlannerStory.of("WC8", "WitnessAndDataNodesLoseDisks", STAGE, WitnessPlacement::repairEach).withWitnesses(3),
        PlannerStory.of("WC9", "ThirdZoneReplacesWitness", STAGE, WitnessPlacement::thirdZone).withWitnesses(3),
        PlannerStory.of("WC10", "OnlyCurrentCopyStays", STAGE, WitnessPlacement::onlyCopy).withWitnesses(3),
        PlannerStory.of("WC11", "TwoZonesGrowBesideWitness", new Stage(3, 3, 3, 1, "", List.of("a", "b", "c", "a", "a", "b")),
            WitnessPlacement::zonesGrow).withWitnesses(3),
        PlannerStory.of("WC12", "TwoWitnessesShareTheGroups", new Stage(3, 1, 3, 1, "", List.of("")),
            WitnessPlacement::secondWitness).withWitnesses(3, 4));
  }

  private static void drainEach(PlannerStory story) {
    story.store().useKeysUntilEnd(1, 20);
    story.refused(story.placement().drain("n1", Duration.ZERO), "needs 2 data nodes");
    story.refused(story.placement().drain(WITNESS, Duration.ZERO), "add a witness first");
    replaceEach(story, (founder, heir) -> {
      heir.start();
      story.settle();
      story.retire(founder.id());
    });
  }

  /** A lost node keeps its seats until its successor has started. */
  private static void loseEach(PlannerStory story) {
    replaceEach(story, (founder, heir) -> {
      founder.crash();
      story.store().readAndAppend();
      story.store().expect(() -> story.registry().nodes().get(founder.id()).state() == NodeState.LOST, "the node is not lost");
      story.store().advance(600);
      story.expectWaiting("add a node");
      String survivor = story.cluster().leader(Registry.META).orElseThrow(); // In the end, all initial nodes are dead.
      story.cluster().install(heir.id(), Installation.of(heir.id()).withContact(survivor));
      heir.start();
      story.store().expect(() -> story.replicasOn(founder.id()) == 0, "the lost node is not replaced");
      story.done(() -> story.placement().remove(founder.id()));
    });
  }

  private static void replaceEach(PlannerStory story, BiConsumer<Node, Node> replace) {
    World world = story.world();
    for (int number : foundersInAnyOrder(world)) {
      story.awaitTolerance();
      replace.accept(world.node(world.idOf(number)), world.node(world.idOf(number + 3)));
    }
    story.settle();
    story.expectVoters("n4", "n5", "n6.witness");
  }

  private static void repairEach(PlannerStory story) {
    World world = story.world();
    for (int number : foundersInAnyOrder(world)) {
      story.awaitTolerance();
      Node node = world.node(world.idOf(number));
      node.crash();
      node.disk().lose();
      node.start();
      story.store().readAndAppend();
      story.done(() -> story.admin().repairNode(node.id()));
    }
    story.expectVoters("n1", "n2", WITNESS);
  }

  private static List<Integer> foundersInAnyOrder(World world) {
    List<Integer> numbers = new ArrayList<>(List.of(1, 2, 3));
    Collections.shuffle(numbers, world.random());
    return numbers;
  }

  private static void thirdZone(PlannerStory story) {
    story.store().useKeysUntilEnd(1, 20);
    story.world().node("n6").start();
    story.settle();
    story.expectVoters("n1", "n2", "n6");
    story.retire("n6");
    story.expectVoters("n1", "n2", WITNESS);
  }

  /** Without zones, only their kind keeps the data nodes from giving replicas to the empty witness. */
  private static void secondWitness(PlannerStory story) {
    story.world().node("n4.witness").start();
    story.settle();
    List<Integer> replicas = Stream.of("n1", "n2", WITNESS, "n4.witness").map(story::replicasOn).toList();
    require(replicas.equals(List.of(4, 4, 2, 2)), "Placement", "the nodes have %s replicas", replicas);
  }

  /** n2 dies just after the drain of n1 was allowed. */
  private static void onlyCopy(PlannerStory story) {
    story.done(() -> story.placement().setBalancing(false));
    story.world().node("n4").start();
    story.awaitTolerance();
    story.world().node("n2").crash();
    story.store().readAndAppend();
    story.done(() -> story.store().changes().execute(new RegistryCommand.SetNodeState("n1", NodeState.DRAINING)));
    story.store().advance(3000);
    story.expectVoters("n1", "n2", WITNESS);
    story.world().node("n2").start();
    story.retire("n1");
    story.expectVoters("n2", WITNESS, "n4");
  }

  /** Only when both zones have two nodes does {@code meta} get four copies. The witness has the most replicas, and no leader. */
  private static void zonesGrow(PlannerStory story) {
    List<PlanStep> steps = story.overview().plan().steps();
    require(steps.stream().noneMatch(step -> step.nodes().contains(WITNESS)), "Placement", "the plan is %s", steps);
    Stream.of("n4", "n5").map(story.world()::node).forEach(Node::start);
    story.settle();
    story.expectZones(story.registry().groups().get(Registry.META), "a", "b", "c");
    story.world().node("n6").start();
    story.settle();
    story.expectZones(story.registry().groups().get(Registry.META), "a", "a", "b", "b", "c");
    story.expectAllZones();
  }
}
