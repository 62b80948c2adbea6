package io.flotilla.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.placement.PlanStep.Subject;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Even replication factors and witnesses. In the tables, a letter is a node in that zone, and a star marks a witness. */
class VoterCountsTest {
  private static final String WITNESS = "n3.witness";

  @ParameterizedTest(name = "factor {0}, nodes {1}, then {2}")
  @CsvSource(delimiter = '|', textBlock = """
      # factor | founders   | further nodes | a group     | meta
      6 | a b c a b c       |               | a a b b c c | a a b b c c
      6 | a a a a a b b c c |               | a a b b c c | a a b b c c
      6 | a a a a b c       | b c           | a a b b c c | a a b b c c
      6 | a b c             | a             | a a b c     | a a b c
      5 | a b c             | a             | a b c       | a b c
      4 | a b               | a b           | a a b b     | a a b b
      3 | a b c*            |               | a b c*      | a b c*
      3 | a a               | a*            | a a a*      | a a a*
      3 | a                 | c*            | a           | a
      2 | a b c*            |               | a b c*      | a b c*
      1 | a a c*            |               | a           | a a c*
      3 | a b a b c*        |               | a b c*      | a a b b c*
      3 | a b a             | c*            | a b c*      | a b c*
      3 | a b c*            | a a           | a b c*      | a b c*
      5 | a b c*            | a b           | a a b b c*  | a a b b c*
      4 | a b a b c*        |               | a a b b c*  | a a b b c*
      3 | a b c*            | c             | a b c       | a b c
      3 | a a a*            | a             | a a a       | a a a
      5 | a b c d*          |               | a b c       | a b c
      5 | a b a b c*        | c             | a a b b c   | a a b b c
      3 | a b a*            | c*            | a b c*      | a b c*
      """)
  void oldAndNewGroupsGetTheirSeats(int factor, String founders, String further, String group, String meta) {
    ModelCluster cluster = settled(factor, founders, further);
    cluster.addGroupOn("g2", Plan.nodesFor(cluster.survey(), "g2").orElseThrow());

    assertThat(List.of("g1", "g2", Registry.META)).map(cluster::zonesOf).containsExactly(group, group, meta);
    assertThat(cluster.plan(Subject.REPLICAS)).noneMatch(PlanStep::isWaiting);
    assertThat(cluster.registry.groups().values()).noneMatch(cluster.survey()::isUnderreplicated);
  }

  @ParameterizedTest(name = "factor {0}, nodes {1}, then {2}, without {3}")
  @CsvSource(delimiter = '|', textBlock = """
      # factor | founders | further nodes | leaves | g1 afterwards
      3 | a b c*      | b  | n2         | a b c*
      3 | a a a*      | a  | n1         | a a a*
      3 | a b c*      | d* | n3.witness | a b d*
      3 | a b c*      | c  | n4         | a b c*
      5 | a b a b c*  | a  | n1         | a a b b c*
      5 | a b a b c*  | d* | n5.witness | a a b b d*
      6 | a b c a b c | a b c | n3      | a a b b c c
      """)
  void aDrainedOrLostNodeIsReplaced(int factor, String founders, String further, String node, String zones) {
    ModelCluster drained = settled(factor, founders, further);
    assertThat(Plan.obstacleToDrain(drained.survey(), node)).isEmpty();
    drained.apply(new RegistryCommand.SetNodeState(node, NodeState.DRAINING));
    ModelCluster repaired = settled(factor, founders, further);
    repaired.lose(node);

    for (ModelCluster cluster : List.of(drained, repaired)) {
      cluster.apply(new RegistryCommand.SetBalancing(false));
      cluster.settle(Subject.REPLICAS);
      assertThat(cluster.registry.groupsOn(node)).isEmpty();
      assertThat(cluster.zonesOf("g1")).isEqualTo(zones);
    }
  }

  @ParameterizedTest(name = "factor {0}, nodes {1}, then {2}, without {3}")
  @CsvSource({"3, a b c*, , n1, needs 2 data nodes", "3, a b c*, d*, n2, needs 2 data nodes",
      "3, a b c*, , n3.witness, add a witness first", "5, a b a b c*, , n1, needs 4 data nodes",
      "2, a b c*, , n3.witness, add a witness first", "4, a b a b c*, , n5.witness, add a witness first"})
  void aNodeWithoutASuccessorKeepsItsSeats(int factor, String founders, String further, String node, String refusal) {
    ModelCluster cluster = settled(factor, founders, further);
    assertThat(Plan.obstacleToDrain(cluster.survey(), node).orElseThrow()).contains(refusal);

    cluster.lose(node);
    assertThat(cluster.settle(Subject.REPLICAS)).isEmpty();
    assertThat(cluster.registry.groups().values()).allMatch(cluster.survey()::isUnderreplicated);
  }

  @ParameterizedTest
  @CsvSource({"n2, b", "n3.witness, c"})
  void aDrainMustLeaveThreeZones(String node, String zone) {
    assertThat(Plan.obstacleToDrain(settled(3, "a b c*", "a").survey(), node).orElseThrow()).contains("zone '%s'".formatted(zone));
  }

  @ParameterizedTest(name = "factor {0} on {1} nodes: {2}")
  @CsvSource({"6, 6, 4 5 6", "3, 2, 2 3"})
  void aGroupThatLostHalfOfItsNodesGrowsWithEachNewOne(int factor, int nodes, String sizes) {
    ModelCluster cluster = new ModelCluster(Collections.nCopies(nodes, ""), 0, 1);
    cluster.replicationFactor = factor;
    List<String> ids = List.copyOf(cluster.registry.nodes().keySet());
    cluster.addGroupOn("g1", ids.subList(0, nodes / 2));
    ids.subList(nodes / 2, nodes).forEach(cluster::lose);

    for (String size : sizes.split(" ", -1)) {
      cluster.addNode("");
      cluster.settle(Subject.REPLICAS);
      assertThat(cluster.registry.groups().get("g1").inForce().voters()).hasSize(Integer.parseInt(size));
    }
  }

  @ParameterizedTest
  @CsvSource({"a b c*, c", "a b a, c*"})
  void noSeatIsGivenUpForASilentNode(String founders, String further) {
    ModelCluster cluster = ModelCluster.founded(3, founders);
    cluster.silences.put(cluster.addNode(further), Duration.ZERO);

    assertThat(cluster.plan(Subject.REPLICAS)).isEmpty();
  }

  @Test
  void aGroupCannotBeginWithOneCopyAndAWitness() {
    RegistryCommand add = new RegistryCommand.AddGroup("g2", new TreeSet<>(List.of("n1", WITNESS)), "request", true);

    assertThat(ModelCluster.founded(3, "a b c*").registry.apply(add).reply()).asString().contains("INVALID", "at least 2 other voters");
  }

  @Test
  void theOnlyCurrentCopyDoesNotMove() {
    ModelCluster cluster = ModelCluster.founded(3, "a b c*");
    cluster.addNode("a");
    cluster.apply(new RegistryCommand.SetNodeState("n1", NodeState.DRAINING));
    cluster.silences.put("n2", Duration.ZERO);

    assertThat(cluster.plan(Subject.REPLICAS)).hasSize(2).allMatch(step -> step.waitingFor().orElseThrow().contains("have the data"));
  }

  @Test
  void aWitnessNeedsNeitherRoomNorCodeAndNeverLeads() {
    ModelCluster cluster = new ModelCluster(List.of("a", "b"), 6, 1);
    cluster.freeBytes.put(cluster.addNode("c*"), 1L);

    assertThat(cluster.settle(Subject.REPLICAS)).hasSize(6).allMatch(change -> change.endsWith("add " + WITNESS));
    assertThat(cluster.settle(Subject.LEADER)).hasSize(3).allMatch(change -> change.contains("let n2 lead"));
    assertThat(cluster.survey().roomOf(cluster.registry.groups().get("g1"))).isGreaterThan(1);
    assertThat(cluster.registry.nodes().keySet()).filteredOn(node -> cluster.survey().canRun("zk_1", node)).containsExactly(WITNESS);
  }

  /** The model also checks that the plans end, and that the registry accepts the members of each step. */
  @Test
  void randomEventsNeverLeaveASingleCopy() {
    RandomGenerator random = new SplittableRandom(1);
    for (int run = 0; run < 300; run++) {
      ModelCluster cluster = ModelCluster.founded(random.nextInt(2, 8), "a b c*");
      for (int event = 0; event < 15; event++) {
        disturb(cluster, random);
        cluster.settle(Subject.REPLICAS);
        assertThat(cluster.registry.groups().values()).as("run %d", run).allMatch(group -> VoterCounts.of(group.inForce().voters()).data() >= 2);
      }
    }
  }

  @Test
  void sixReplicasEndWithTwoInEachZoneFromAnyStart() {
    RandomGenerator random = new SplittableRandom(1);
    for (int run = 0; run < 100; run++) {
      String founders = random.ints(random.nextInt(1, 9), 'a', 'd').mapToObj(Character::toString).collect(Collectors.joining(" "));

      assertThat(settled(6, founders, "a a b b c c").zonesOf("g1")).as(founders).isEqualTo("a a b b c c");
    }
  }

  private static void disturb(ModelCluster cluster, RandomGenerator random) {
    String node = cluster.registry.currentNodes().get(random.nextInt(cluster.registry.nodes().size())).id();
    switch (random.nextInt(7)) {
      case 0, 1 -> cluster.addNode(List.of("a", "a", "b", "b", "c", "c*", "a*").get(random.nextInt(7)));
      case 2 -> cluster.lose(node);
      case 3 -> cluster.silences.put(node, Duration.ZERO);
      case 4 -> cluster.apply(new RegistryCommand.SetNodeState(node, NodeState.DRAINING));
      default -> {
        cluster.silences.remove(node);
        cluster.apply(new RegistryCommand.SetNodeState(node, NodeState.ACTIVE));
      }
    }
  }

  private static ModelCluster settled(int factor, String founders, String further) {
    ModelCluster cluster = ModelCluster.founded(factor, founders);
    cluster.settle(Subject.REPLICAS);
    Stream.ofNullable(further).flatMap(zones -> Stream.of(zones.split(" "))).forEach(cluster::addNode);
    cluster.settle(Subject.REPLICAS);
    return cluster;
  }
}
