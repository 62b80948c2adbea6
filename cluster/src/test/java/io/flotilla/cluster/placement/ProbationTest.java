package io.flotilla.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.registry.Members;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.RegistryCommand;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProbationTest {
  @ParameterizedTest
  @CsvSource({", false, false", "PT0S, true, true", "PT0.1S, false, true", "PT4M59S, false, true", "PT5M, false, false"})
  void itEndsFiveMinutesAfterTheLastStall(Duration sinceStall, boolean isStalled, boolean applies) {
    Duration uptime = Duration.ofHours(1);
    NodeReport report = new NodeReport(1, Probation.reportedUptime(uptime, Optional.ofNullable(sinceStall)), new TreeMap<>());

    assertThat(Probation.isStalled(report)).isEqualTo(isStalled);
    assertThat(Probation.appliesTo(report)).isEqualTo(applies);
    assertThat(report.uptime().equals(uptime)).isNotEqualTo(applies);
  }

  @ParameterizedTest
  @CsvSource({"n1", "n2", "n3"})
  void aGroupDoesNotShrinkToAStalledNode(String stalled) {
    ModelCluster cluster = new ModelCluster(Collections.nCopies(3, ""), 1, 1);
    cluster.replicationFactor = 1;
    cluster.sinceStalls.put(stalled, Duration.ZERO);

    cluster.settle(PlanStep.Subject.REPLICAS);

    assertThat(cluster.registry.groups().get("g1").inForce().voters()).anyMatch(voter -> !voter.equals(stalled));
  }

  @Test
  void aChangeIsCancelledIfItsNewNodeStalls() {
    ModelCluster cluster = new ModelCluster(Collections.nCopies(4, ""), 1, 1);
    cluster.apply(new RegistryCommand.PlaceGroup("g1", Members.ofVoters(List.of("n1", "n2", "n4"))));
    cluster.sinceStalls.put("n4", Duration.ZERO);

    assertThat(cluster.settle(PlanStep.Subject.REPLICAS)).containsExactly("g1: add n3, remove n4");
  }

  @ParameterizedTest
  @CsvSource({"n2, n3", "n3, n2"})
  void aDrainingLeaderDoesNotWaitForANodeOnProbation(String onProbation, String successor) {
    ModelCluster cluster = new ModelCluster(Collections.nCopies(4, ""), 1, 1);
    cluster.sinceStalls.put(onProbation, Duration.ofSeconds(1));
    cluster.apply(new RegistryCommand.SetNodeState("n1", NodeState.DRAINING));

    assertThat(cluster.plan(PlanStep.Subject.LEADER).getFirst().action())
        .isEqualTo(new PlanStep.Action.TransferLeadership("g1", "n1", successor));
  }
}
