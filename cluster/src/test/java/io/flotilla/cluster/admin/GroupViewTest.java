package io.flotilla.cluster.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raft.Failover;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupViewTest {
  @ParameterizedTest(name = "voters {0}, answers of {1}, the leader reports {2}: {3}")
  @CsvSource({"n1 n2 w.witness, n1 n2 w.witness, READY, ready",
      "n1 n2 w.witness, n1 n2 w.witness, WAITING, waiting",
      "n1 n2 w.witness, n1 w.witness, READY, waiting",
      "n1 n2 w.witness, n1 n7 w.witness, READY, waiting",
      "n1 n2 w.witness, n1 n2, READY, ready",
      "n1 n2 n3 n4 w.witness, n1 n2 n3 w.witness, READY, ready",
      "n1 n2 n3 n4 w.witness, n1 n2 w.witness, READY, waiting"})
  void failoverIsReadyOnlyIfTheDataVotersThatAnswerAreAMajority(String voters, String answering, Failover reported, String shown) {
    List<ClusterAdmin.ReplicaView> replicas = Stream.of(answering.split(" "))
        .map(node -> replica(node, Optional.of(reported).filter(_ -> node.equals("n1")))).toList();
    var group = new ClusterAdmin.GroupView("g1", Optional.of("n1"), 1, List.of(voters.split(" ")), List.of(), replicas, false);
    assertThat(group.failover()).contains(shown);
  }

  private static ClusterAdmin.ReplicaView replica(String node, Optional<Failover> failover) {
    String role = failover.isPresent() ? "leader" : "follower";
    return new ClusterAdmin.ReplicaView(node, role, 1, 1, 1, 1, 0, 0, 0, failover);
  }
}
