package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.simulation.Faults;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Operators drain nodes and add and remove groups at random, while clients use the keys and nodes fail. Afterwards, the planner must finish. */
public final class PlacementSwarm {
  private static final int NODES = 6;
  private static final int GROUPS = 4;
  private static final int EVENTS = 25;

  private PlacementSwarm() {}

  public static Scenario scenario() {
    return PlannerStory.of("SWARM4", "Placement", new PlannerStory.Stage(3, NODES - 3, 2, 6, "flotilla.cluster.repair-after = 1 s"), PlacementSwarm::play);
  }

  private static void play(PlannerStory story) {
    World world = story.world();
    RandomGenerator random = world.newRandom();
    story.store().useKeysUntilEnd(3, 40);
    story.store().useAllNodesUntilEnd();
    world.nodes().stream().filter(node -> !node.isUp()).forEach(Node::start);
    world.network().setConditions(Faults.swarm(random.nextLong()).links());
    for (int event = 0; event < EVENTS; event++) {
      String node = world.idOf(1 + random.nextInt(NODES));
      String group = "g" + (1 + random.nextInt(GROUPS));
      switch (random.nextInt(6)) {
        case 0 -> story.placement().drain(node, Duration.ZERO);
        case 1 -> story.placement().resume(node);
        case 2 -> story.admin().addGroup(group, new TreeSet<>());
        case 3 -> story.admin().removeGroup(group);
        default -> ShardSwarm.fail(world.node(node), random);
      }
      story.store().advance(random.nextInt(800));
    }
    world.network().setConditions(LinkConditions.RELIABLE);
    story.store().advance(8000); // All nodes are back then, and all requests have arrived or timed out.
    IntStream.rangeClosed(1, NODES).forEach(number -> story.done(() -> story.placement().resume(world.idOf(number))));
    story.settle();
    story.expectAllZones();
    require(story.storeGroups().stream().noneMatch(GroupEntry::leaving), "Progress", "a group is still leaving");
  }
}
