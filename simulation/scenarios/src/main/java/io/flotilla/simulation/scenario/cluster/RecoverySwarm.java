package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.registry.Registry;
import io.flotilla.simulation.Faults;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Members and leaders change at random, until half of the nodes are lost. The recovery runs on a bad network, while survivors fail.
 * A group may end as unrecoverable only if the operator has given most of its seats to the lost nodes, or has dropped all survivors
 * of an earlier membership.
 */
public final class RecoverySwarm {
  private final RecoveryStory story;
  private final World world;
  private final RandomGenerator random;
  private final Set<String> endangered = new TreeSet<>();
  /** By group, the survivors among each choice of voters so far. */
  private final Map<String, List<List<String>>> earlierSurvivors = new TreeMap<>();

  private RecoverySwarm(World world) {
    this.world = world;
    story = new RecoveryStory(world, world.random().nextInt(3) == 0 ? 6 : 4);
    random = story.random;
  }

  public static Scenario scenario() {
    return new Scenario("SWARM18", "Recovery", world -> new RecoverySwarm(world).play());
  }

  private void play() {
    story.transferUntilEnd();
    story.write();
    for (int changes = random.nextInt(4); changes > 0; changes--) {
      change(story.anyOf(RecoveryStory.ALL_GROUPS));
      story.store.advance(random.nextInt(random.nextBoolean() ? 20 : 200));
    }
    story.loseHalf();
    disturbRecovery();
    List<String> unrecoverable = story.recover(story.lost).unrecoverable();
    require(endangered.containsAll(unrecoverable.contains(Registry.META) ? List.of(Registry.META) : unrecoverable), "Contract",
        "%s are unrecoverable, but only %s may be", unrecoverable, endangered);
    if (unrecoverable.isEmpty()) {
      story.write();
    }
    if (!unrecoverable.isEmpty() || random.nextBoolean()) {
      story.bringBack();
    }
    story.end();
  }

  private void change(String groupId) {
    List<String> voters = story.allNodes().stream().filter(_ -> random.nextInt(4) > 0).toList();
    if (voters.isEmpty() || random.nextInt(3) == 0) {
      story.cluster.admin(story.door()).transferLeadership(groupId, story.anyOf(story.allNodes()));
      return;
    }
    List<String> survivors = voters.stream().filter(story.survivors::contains).toList();
    List<List<String>> earlier = earlierSurvivors.computeIfAbsent(groupId, _ -> new ArrayList<>());
    if (2 * survivors.size() < voters.size() || earlier.stream().anyMatch(former -> Collections.disjoint(former, survivors))) {
      endangered.add(groupId);
    }
    earlier.add(survivors);
    story.beginChange(groupId, voters);
  }

  private void disturbRecovery() {
    world.network().setConditions(Faults.swarm(random.nextLong()).links());
    var _ = story.recoverUpToAnyStep();
    if (random.nextBoolean()) {
      story.crash(List.of(story.anyOf(story.survivors.subList(1, story.survivors.size()))));
    }
    story.store.advance(random.nextInt(1000));
    story.start(story.survivors);
    world.network().setConditions(LinkConditions.RELIABLE);
  }
}
