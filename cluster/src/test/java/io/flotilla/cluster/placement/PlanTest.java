package io.flotilla.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.placement.PlanStep.Subject;
import io.flotilla.cluster.registry.Members;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.RegistryFixture;
import io.flotilla.cluster.registry.RegistryInput;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanTest {
  private static final List<String> THREE = List.of("a", "b", "c");

  @ParameterizedTest(name = "zones {0}, {1} bytes free on n4: {2}")
  @CsvSource({"a b c a, 1000,", "a b c d, 1000,", "a b c, 1000, needs 3 nodes", "a b c b, 1000, last active node in zone 'a'", "a b c a, 150, has room"})
  void aDrainThatCouldNotEndIsRefused(String zones, long freeBytes, String obstacle) {
    ModelCluster cluster = new ModelCluster(List.of(zones.split(" ")), 2, 1);
    cluster.freeBytes.put("n4", freeBytes);

    assertThat(Plan.obstacleToDrain(cluster.survey(), "n1").orElse("none")).contains(obstacle == null ? "none" : obstacle);
  }

  @Test
  void aNodeReceivesTwoReplicasAtATime() {
    ModelCluster cluster = new ModelCluster(List.of("", "", "", ""), 6, 1);
    new Plan(cluster.plan(Subject.REPLICAS)).commands().forEach(cluster::apply);

    assertThat(cluster.plan(Subject.REPLICAS)).map(step -> step.waitingFor().orElseThrow())
        .containsExactly("n4 is catching up", "n4 is catching up", "n4 is receiving 2 other replicas", "earlier changes come first");
  }

  @Test
  void neitherPinsNorTheSwitchStopARepair() {
    ModelCluster cluster = new ModelCluster(List.of("a", "b", "c", "a"), 1, 1);
    cluster.apply(new RegistryCommand.SetMembers("g1", Members.ofVoters(List.of("n1", "n2", "n3"))));
    cluster.apply(new RegistryCommand.SetBalancing(false));
    cluster.silences.put("n2", Duration.ofMinutes(15));
    assertThat(cluster.survey().isUnderreplicated(cluster.registry.groups().get("g1"))).isTrue();

    assertThat(cluster.settle(Subject.NODE)).containsExactly("n2: replace its replicas");
    assertThat(cluster.settle(Subject.REPLICAS)).containsExactly("g1: add n4, remove n2");
    assertThat(cluster.survey().isUnderreplicated(cluster.registry.groups().get("g1"))).isFalse();
  }

  @Test
  void aGroupDoesNotShrinkToItsDeadNodes() {
    ModelCluster cluster = new ModelCluster(Collections.nCopies(5, ""), 1, 1);
    cluster.apply(new RegistryCommand.PlaceGroup("g1", Members.ofVoters(cluster.registry.nodes().keySet())));
    cluster.completeChanges();
    List.of("n4", "n5").forEach(node -> cluster.apply(new RegistryCommand.SetNodeState(node, NodeState.DRAINING)));
    List.of("n1", "n2").forEach(node -> cluster.silences.put(node, Duration.ZERO));

    assertThat(cluster.plan(Subject.REPLICAS).getFirst().waitingFor()).contains("most of the remaining voters [n1, n2, n3] have failed");
  }

  @Test
  void aGroupThatShrinksForADrainKeepsItsQuarantinedReplica() {
    for (String node : List.of("n1", "n2", "n3", "n4")) {
      ModelCluster cluster = new ModelCluster(Collections.nCopies(5, ""), 0, 1);
      cluster.addGroupOn("g1", cluster.registry.nodes().keySet());
      long number = cluster.registry.groups().get("g1").peer(node).number();
      cluster.registry = RegistryFixture.after(cluster.registry, new RegistryInput.ReplicaQuarantined("g1", node, number));
      cluster.apply(new RegistryCommand.SetNodeState("n5", NodeState.DRAINING));

      cluster.settle(Subject.REPLICAS);

      assertThat(cluster.registry.groups().get("g1").isQuarantinedOn(node)).as(node).isTrue();
    }
  }

  @Test
  void aGroupWithoutAMajorityStaysEvenIfAnOldReportShowsALeader() {
    ModelCluster cluster = new ModelCluster(Collections.nCopies(4, ""), 1, 1);
    for (String node : List.of("n2", "n3")) {
      cluster.silences.put(node, Duration.ZERO);
      cluster.apply(new RegistryCommand.SetNodeState(node, NodeState.LOST));
    }

    assertThat(cluster.plan(Subject.REPLICAS).getFirst().waitingFor()).contains("g1 has lost its majority");
  }

  @Test
  void aNodeThatDiesDuringItsRepairIsReplaced() {
    ModelCluster cluster = new ModelCluster(Collections.nCopies(4, ""), 1, 1);
    cluster.apply(new RegistryCommand.RepairNode("n3", "new folder"));
    cluster.silences.put("n3", Duration.ofHours(1));
    cluster.apply(new RegistryCommand.SetNodeState("n3", NodeState.LOST));

    assertThat(cluster.settle(Subject.REPLICAS)).containsExactly("g1: add n4, remove n3");
  }

  @Test
  void aChangeIsCancelledIfItsNewNodeFillsUp() {
    ModelCluster cluster = new ModelCluster(Collections.nCopies(4, ""), 1, 1);
    cluster.apply(new RegistryCommand.PlaceGroup("g1", Members.ofVoters(List.of("n1", "n2", "n4"))));
    cluster.freeBytes.put("n4", 0L);

    assertThat(cluster.settle(Subject.REPLICAS)).containsExactly("g1: add n3, remove n4");
  }

  @Test
  void shardsDoNotWaitForAGroupThatCannotStart() {
    ModelCluster cluster = new ModelCluster(Collections.nCopies(4, ""), 2, 4);
    cluster.silences.put("n4", Duration.ZERO);
    cluster.apply(new RegistryCommand.AddGroup("g3", new TreeSet<>(List.of("n4")), "request", true));
    cluster.apply(new RegistryCommand.RemoveGroup("g1"));

    assertThat(new Plan(cluster.plan(Subject.SHARD)).commands()).hasSize(4);
  }

  @Test
  void aGroupGrowsWithTheClusterUpToTheReplicationFactor() {
    ModelCluster cluster = new ModelCluster(List.of(""), 1, 1);
    for (int expected : List.of(2, 3, 3, 3)) {
      cluster.addNode("");
      cluster.settle(Subject.REPLICAS);

      assertThat(cluster.registry.groups().get("g1").inForce().voters()).hasSize(expected);
    }
  }

  @Test
  void aNewGroupGetsAllItsReplicasOrNone() {
    ModelCluster cluster = new ModelCluster(THREE, 1, 1);
    assertThat(Plan.nodesFor(cluster.survey(), "g2").orElseThrow()).hasSize(3);
    cluster.freeBytes.put("n3", 0L);
    assertThat(Plan.nodesFor(cluster.survey(), "g2")).isEmpty();
  }

  @Test
  void aGroupThatCannotGrowSaysWhy() {
    ModelCluster cluster = new ModelCluster(List.of("", ""), 1, 1);
    cluster.freeBytes.put(cluster.addNode(""), 0L);
    assertThat(cluster.plan(Subject.REPLICAS)).filteredOn(step -> step.change().equals("g1: grow")).singleElement()
        .satisfies(step -> assertThat(step.waitingFor().orElseThrow()).contains("no room"));
  }

  @ParameterizedTest(name = "{0} groups, {1} shards, {2} keys, {3} bytes, {4} operations/s: split at {5}")
  @CsvSource({"2, 1, 100, 10, 0, 0", "2, 1, 99, 10, 0,", "2, 8, 100, 10, 0,", "2, 8, 100, 1000001, 0, 0", "2, 8, 100, 10, 10000, 00",
      "1, 1, 100, 1000001, 10000,"})
  void shardsAreSplitIfTheyAreFewOrLargeOrBusy(int groups, int shards, long keys, long bytes, long operations, String at) {
    ModelCluster cluster = new ModelCluster(THREE, groups, shards);
    cluster.loads.put("s1", ModelCluster.load(keys, bytes, operations));

    assertThat(Splitter.splits(cluster.survey())).map(Splitter.Split::at).isEqualTo(Stream.ofNullable(at).toList());
  }

  @Test
  void smallCalmShardsAreMergedEvenAcrossGroups() {
    ModelCluster cluster = new ModelCluster(THREE, 3, 30);
    cluster.settle(Subject.SHARD);
    assertThat(cluster.registry.shards().shards()).hasSize(30);

    cluster.registry.shards().shards().forEach(shard -> cluster.calmShards.add(shard.id()));
    cluster.settle(Subject.SHARD);

    assertThat(cluster.registry.groups().keySet()).map(cluster.registry.shards()::countOf).containsExactly(4, 4, 4);
  }

  @Test
  void aShardThatFitsNowhereSaysSo() {
    ModelCluster cluster = new ModelCluster(THREE, 2, 1);
    cluster.freeBytes.put("n3", 5L);
    cluster.apply(new RegistryCommand.RemoveGroup("g1"));

    assertThat(cluster.plan(Subject.SHARD).getFirst().waitingFor()).contains("no group with a leader has room for it");
  }

  @ParameterizedTest(name = "loads {0} and {1} beside {2}: {3} moves")
  @CsvSource({"6000, 6000, 0, 1", "4000, 4000, 0, 0", "11000, 1000, 0, 0", "6000, 6000, 4000, 0"})
  void loadMovesAnItemOnlyForAClearGain(long first, long second, long other, int moves) {
    List<Balance.Item<Integer>> items = List.of(new Balance.Item<>(1, "a", first, false, _ -> true), new Balance.Item<>(2, "a", second, false, _ -> true),
        new Balance.Item<>(3, "b", other, false, _ -> true));

    assertThat(Balance.plan(items, List.of("a", "b"))).hasSize(moves);
  }
}
