package io.flotilla.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.placement.PlanStep.Subject;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.RegistryCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the plans for random clusters against the formulas for the fewest moves. */
@Tag("slow")
@Tag("cluster")
class RandomClustersTest {
  private static final int CLUSTERS = 10_000;

  /** Carrying a plan out takes much longer than making it. */
  private static final int CARRIED_OUT = 200;

  private final RandomGenerator random = new SplittableRandom(1);

  @Test
  void aNewNodeTakesItsShareAndNothingElseMoves() {
    for (int i = 0; i < CLUSTERS; i++) {
      int nodes = random.nextInt(3, 8);
      int groups = random.nextInt(1, 11);
      ModelCluster cluster = new ModelCluster(Collections.nCopies(nodes, ""), 0, 1);
      List<String> emptiestFirst = new ArrayList<>(cluster.registry.nodes().keySet());
      Map<String, Integer> replicas = new HashMap<>();
      for (int group = 1; group <= groups; group++) {
        Collections.shuffle(emptiestFirst, random);
        emptiestFirst.sort(Comparator.comparingInt(node -> replicas.getOrDefault(node, 0)));
        emptiestFirst.subList(0, 3).forEach(node -> replicas.merge(node, 1, Integer::sum));
        cluster.addGroup("g" + group, emptiestFirst);
      }

      String added = cluster.addNode("");

      assertThat(changes(cluster, Subject.REPLICAS, i)).hasSize(3 * groups / (nodes + 1)).allMatch(change -> change.contains("add " + added));
    }
  }

  @Test
  void onlyTheShardsAboveEachGroupsShareMove() {
    for (int i = 0; i < CLUSTERS; i++) {
      int groups = random.nextInt(2, 7);
      int shards = random.nextInt(1, 16);
      ModelCluster cluster = new ModelCluster(List.of(""), groups, 1);
      cluster.putShardsInto(random.ints(shards, 0, 1 + random.nextInt(groups)).mapToObj(number -> "g" + (number + 1)).toList());
      random.ints(random.nextInt(groups), 1, groups + 1).forEach(number -> cluster.apply(new RegistryCommand.RemoveGroup("g" + number)));

      List<Integer> held = cluster.registry.groups().values().stream().filter(GroupEntry::takesShards)
          .map(group -> cluster.registry.shards().countOf(group.id())).sorted(Comparator.reverseOrder()).toList();
      int kept = IntStream.range(0, held.size()).map(at -> Math.min(held.get(at), Math.ceilDiv(shards - at, held.size()))).sum();
      assertThat(changes(cluster, Subject.SHARD, i)).filteredOn(change -> change.contains("move from")).hasSize(shards - kept);
    }
  }

  @Test
  void groupsUseAllZonesBeforeAndAfterADrain() {
    for (int i = 0; i < CARRIED_OUT; i++) {
      List<String> zones = random.ints(random.nextInt(4, 9), 0, 4).mapToObj(zone -> "z" + zone).toList();
      ModelCluster cluster = new ModelCluster(zones, random.nextInt(1, 17), 1);
      settleAsShown(cluster, Subject.REPLICAS);
      if (Plan.obstacleToDrain(cluster.survey(), "n1").isEmpty()) {
        cluster.apply(new RegistryCommand.SetNodeState("n1", NodeState.DRAINING));
        settleAsShown(cluster, Subject.REPLICAS);
        assertThat(cluster.registry.groupsOn("n1")).isEmpty();
      }
      cluster.settle(Subject.LEADER);

      Survey survey = cluster.survey();
      survey.groups().forEach(group -> assertThat(group.inForce().voters().stream().map(survey::zoneOf).distinct())
          .hasSize(Math.min(3, Set.copyOf(zones).size())));
    }
  }

  /** The planned changes. Also checks that equal surveys give equal plans. */
  private static List<String> changes(ModelCluster cluster, Subject subject, int clusterNumber) {
    List<PlanStep> shown = cluster.plan(subject);
    assertThat(cluster.plan(subject)).isEqualTo(shown);
    return clusterNumber < CARRIED_OUT ? settleAsShown(cluster, subject) : shown.stream().map(PlanStep::change).toList();
  }

  /** Checks that exactly the changes of the first plan happen. */
  private static List<String> settleAsShown(ModelCluster cluster, Subject subject) {
    List<PlanStep> shown = cluster.plan(subject);
    List<String> done = cluster.settle(subject);
    assertThat(done.stream().sorted().toList()).isEqualTo(shown.stream().map(PlanStep::change).sorted().toList());
    return done;
  }
}
