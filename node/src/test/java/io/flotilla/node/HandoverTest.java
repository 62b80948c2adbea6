package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.NodeAnswer;
import io.flotilla.cluster.admin.ClusterAdmin.GroupView;
import io.flotilla.cluster.admin.ClusterAdmin.ReplicaView;
import io.flotilla.cluster.health.NodeCondition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class HandoverTest {
  private static final NodeAnswer<List<NodeCondition>> HEALTHY = new NodeAnswer.Answered<>(List.of());
  private static final List<ReplicaView> REPLICAS =
      List.of(replica("n1", 9), replica("n2", 7), replica("n3", 8), replica("n4", 9));

  @Test
  void theVoterWithTheLongestLogTakesOver() {
    assertThat(Handover.successor(group("n1", REPLICAS), "n1", answers(HEALTHY))).contains("n3");
  }

  @Test
  void aStalledVoterNeverTakesOver() {
    List<NodeCondition> stalled = List.of(new NodeCondition(NodeCondition.Kind.STALLED_DISK, "the disk"));
    assertThat(Handover.successor(group("n1", REPLICAS), "n1", answers(new NodeAnswer.Answered<>(stalled)))).contains("n2");
  }

  @ParameterizedTest
  @EnumSource(names = {"STOPPING", "FULL_STORE", "FULL_DISK"})
  void aHealthyVoterIsPreferredDespiteItsShorterLog(NodeCondition.Kind kind) {
    NodeAnswer<List<NodeCondition>> ofN3 = new NodeAnswer.Answered<>(List.of(new NodeCondition(kind, "it")));

    assertThat(Handover.successor(group("n1", REPLICAS), "n1", answers(ofN3))).contains("n2");
  }

  @Test
  void aSilentVoterNeverTakesOverButAnOlderOneDoes() {
    assertThat(Handover.successor(group("n1", REPLICAS), "n1", answers(new NodeAnswer.Silent<>()))).contains("n2");
    assertThat(Handover.successor(group("n1", REPLICAS), "n1", answers(new NodeAnswer.TooOld<>()))).contains("n3");
  }

  @Test
  void aWitnessNeverTakesOver() {
    GroupView group = new GroupView("g1", Optional.of("n1"), 3, List.of("n1", "n2", "n3.witness"), List.of(),
        List.of(replica("n1", 9), replica("n2", 8), replica("n3.witness", 9)), false);
    assertThat(Handover.successor(group, "n1", answers(HEALTHY))).contains("n2");
  }

  @Test
  void aFollowerHandsNothingOver() {
    assertThat(Handover.successor(group("n2", REPLICAS), "n1", answers(HEALTHY))).isEmpty();
  }

  @Test
  void aSingleReplicaKeepsItsLeadership() {
    assertThat(Handover.successor(group("n1", List.of(replica("n1", 9))), "n1", answers(HEALTHY))).isEmpty();
  }

  @Test
  void votersWithEqualLogsShareTheGroups() {
    List<ReplicaView> equals = List.of(replica("n1", 9), replica("n2", 9), replica("n3", 9));
    long toN2 = IntStream.rangeClosed(1, 64).mapToObj(number -> group("g" + number, "n1", equals))
        .map(group -> Handover.successor(group, "n1", answers(HEALTHY)).orElseThrow())
        .filter("n2"::equals).count();
    assertThat(toN2).isBetween(20L, 44L);
  }

  private static GroupView group(String leader, List<ReplicaView> replicas) {
    return group("g1", leader, replicas);
  }

  /** n4 is a learner. */
  private static GroupView group(String id, String leader, List<ReplicaView> replicas) {
    return new GroupView(id, Optional.of(leader), 3, List.of("n1", "n2", "n3"), List.of("n4"), replicas, false);
  }

  private static ReplicaView replica(String node, long lastIndex) {
    return new ReplicaView(node, "follower", 3, 7, 7, lastIndex, 0, 0, 0, Optional.empty());
  }

  private static Map<String, NodeAnswer<List<NodeCondition>>> answers(NodeAnswer<List<NodeCondition>> ofN3) {
    return Map.of("n1", HEALTHY, "n2", HEALTHY, "n3", ofN3, "n3.witness", HEALTHY, "n4", HEALTHY);
  }
}
