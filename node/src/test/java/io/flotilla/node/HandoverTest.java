package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.admin.ClusterAdmin.GroupView;
import io.flotilla.cluster.admin.ClusterAdmin.ReplicaView;
import io.flotilla.cluster.health.NodeCondition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HandoverTest {
  private static final List<ReplicaView> REPLICAS =
      List.of(replica("n1", 9), replica("n2", 7), replica("n3", 8), replica("n4", 9));

  @Test
  void theVoterWithTheLongestLogTakesOver() {
    assertThat(Handover.successor(group("n1", REPLICAS), "n1", Map.of())).contains("n3");
  }

  @Test
  void aStalledVoterNeverTakesOver() {
    List<NodeCondition> stalled = List.of(new NodeCondition(NodeCondition.Kind.STALLED_DISK, "the disk"));
    assertThat(Handover.successor(group("n1", REPLICAS), "n1", Map.of("n3", stalled))).contains("n2");
  }

  @Test
  void aWitnessNeverTakesOver() {
    GroupView group = new GroupView("g1", Optional.of("n1"), 3, List.of("n1", "n2", "n3.witness"), List.of(),
        List.of(replica("n1", 9), replica("n2", 8), replica("n3.witness", 9)), false);
    assertThat(Handover.successor(group, "n1", Map.of())).contains("n2");
  }

  @Test
  void aFollowerHandsNothingOver() {
    assertThat(Handover.successor(group("n2", REPLICAS), "n1", Map.of())).isEmpty();
  }

  @Test
  void aSingleReplicaKeepsItsLeadership() {
    assertThat(Handover.successor(group("n1", List.of(replica("n1", 9))), "n1", Map.of())).isEmpty();
  }

  @Test
  void votersWithEqualLogsShareTheGroups() {
    List<ReplicaView> equals = List.of(replica("n1", 9), replica("n2", 9), replica("n3", 9));
    long toN2 = IntStream.rangeClosed(1, 64).mapToObj(number -> Handover.successor(group("g" + number, "n1", equals), "n1", Map.of()).orElseThrow())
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
    return new ReplicaView(node, "follower", 3, 7, 7, lastIndex, 0, Optional.empty(), Optional.empty(), Optional.empty());
  }
}
