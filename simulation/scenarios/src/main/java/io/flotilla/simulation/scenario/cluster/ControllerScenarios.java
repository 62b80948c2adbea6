package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.simulation.scenario.Scenario;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The course's scenarios of the shard controller. Here, the controller is the registry with the planner, and the shards really move. */
public final class ControllerScenarios {
  private static final int SHARDS = 10;
  private static final int OPERATORS = 10;

  private ControllerScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        of("SC1", "ControllerJoinLeave", 1, ControllerScenarios::joinLeave),
        of("SC2", "ControllerHistory", 1, ControllerScenarios::history),
        of("SC3", "ControllerMove", 3, ControllerScenarios::move),
        of("SC4", "ControllerConcurrent", 1, story -> concurrent(story, 1)),
        of("SC5", "ControllerMinimal", SHARDS, story -> {
          IntStream.rangeClosed(11, 15).forEach(number -> join(story, number));
          IntStream.rangeClosed(11, 15).forEach(number -> leave(story, number));
        }),
        of("SC6", "ControllerMinimalAgain", 2, story -> {
          join(story, 3);
          leave(story, 1);
        }),
        of("SC7", "ControllerMultiJoinLeave", 1, story -> {
          join(story, 2, 3);
          join(story, 4);
          leave(story, 1, 4);
          leave(story, 2);
        }),
        of("SC8", "ControllerMultiConcurrent", 1, story -> concurrent(story, 2)),
        of("SC9", "ControllerMultiMinimal", 2, story -> {
          join(story, 3, 4, 5, 6, 7);
          leave(story, 3, 4, 5, 6, 7);
        }),
        of("SC10", "ControllerAgreement", 3, ControllerScenarios::agreement));
  }

  private static Scenario of(String id, String title, int groups, Consumer<PlannerStory> play) {
    return PlannerStory.of(id, title, new PlannerStory.Stage(3, 0, groups, SHARDS, ""), play);
  }

  /** The first group leaves too, and a new group with its id must not take itself for the owner of all keys. */
  private static void joinLeave(PlannerStory story) {
    join(story, 2);
    leave(story, 1);
    story.refused(story.admin().removeGroup("g2"), "no other group");
    story.store().expect(() -> story.registry().removedGroups().isEmpty(), "the replicas of g1 are not deleted");
    join(story, 1);
  }

  private static void history(PlannerStory story) {
    List<Registry> earlier = new ArrayList<>(List.of(story.registry()));
    for (int number = 2; number <= 3; number++) {
      join(story, number);
      earlier.add(story.registry());
      leave(story, number);
      earlier.add(story.registry());
    }
    for (String id : List.of("n1", "n2", "n3")) {
      story.world().node(id).crash();
      Registry read = read(story);
      earlier.forEach(then -> require(read.shardsAt(then.number()).equals(Optional.of(then.shards())), "Contract", "map %d has changed", then.number()));
      story.world().node(id).start();
    }
  }

  /** The planner must leave the shards where an operator has put them, until their groups leave. */
  private static void move(PlannerStory story) {
    List<String> wanted = IntStream.range(0, SHARDS).mapToObj(shard -> shard < SHARDS / 2 ? "g2" : "g3").toList();
    IntStream.range(0, SHARDS).forEach(shard -> story.done(() -> story.store().admin().move(story.store().shards().shards().get(shard).id(), wanted.get(shard))));
    story.settle();
    require(story.store().shards().shards().stream().map(Shard::group).toList().equals(wanted), "Contract", "shards are elsewhere: %s", story.store().shards());
    leave(story, 2, 3);
  }

  /** Each operator adds a group that stays, and some that it removes again. */
  private static void concurrent(PlannerStory story, int passing) {
    int[] finished = new int[1];
    IntStream.range(0, OPERATORS).forEach(operator -> story.store().go(() -> {
      List<String> ids = IntStream.rangeClosed(0, passing).mapToObj(i -> "g" + (100 * (i + 1) + operator)).toList();
      ids.forEach(id -> story.done(() -> story.admin().addGroup(id, new TreeSet<>())));
      ids.stream().skip(1).forEach(id -> story.done(() -> story.admin().removeGroup(id)));
      finished[0]++;
    }));
    story.store().expect(() -> finished[0] == OPERATORS, "the operators do not finish");
    expectBalanced(story, 1 + OPERATORS);
  }

  private static void agreement(PlannerStory story) {
    ShardMap before = read(story).shards();
    story.store().mover().crash();
    expectBalanced(story, 3);
    require(read(story).shards().equals(before), "Contract", "the next leader has another map");
  }

  private static Registry read(PlannerStory story) {
    return story.world().kernel().await(story.store().admin().registry()).orElseThrow();
  }

  private static void join(PlannerStory story, int... numbers) {
    change(story, numbers.length, Arrays.stream(numbers)
        .mapToObj(number -> new RegistryCommand.AddGroup("g" + number, new TreeSet<>(List.of("n1", "n2", "n3")), "story", false)));
  }

  private static void leave(PlannerStory story, int... numbers) {
    change(story, -numbers.length, Arrays.stream(numbers).mapToObj(number -> new RegistryCommand.RemoveGroup("g" + number)));
  }

  /** Each group may keep up to its share of the shards, and the fullest groups get the larger shares. Exactly the other shards must move. */
  private static void change(PlannerStory story, int moreGroups, Stream<RegistryCommand> commands) {
    Registry before = story.registry();
    int groups = story.storeGroups().size() + moreGroups;
    story.store().executeAll(commands);
    expectBalanced(story, groups);
    List<Integer> held = story.storeGroups().stream().map(group -> before.shards().countOf(group.id())).sorted(Comparator.reverseOrder()).toList();
    int kept = IntStream.range(0, groups).map(i -> Math.min(held.get(i), SHARDS / groups + (i < SHARDS % groups ? 1 : 0))).sum();
    int moved = story.registry().history().endedMoves().tailMap(before.number()).size();
    require(moved == SHARDS - kept, "Fewest moves", "%d shards moved instead of %d", moved, SHARDS - kept);
  }

  private static void expectBalanced(PlannerStory story, int groups) {
    story.settle();
    IntSummaryStatistics counts = story.storeGroups().stream().mapToInt(group -> story.store().shards().countOf(group.id())).summaryStatistics();
    require(counts.getCount() == groups && counts.getMax() - counts.getMin() <= 1, "Placement", "%d groups should share the shards: %s", groups, counts);
  }
}
