package io.flotilla.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.MemoryFolder;
import io.flotilla.cluster.planner.Planner;
import io.flotilla.cluster.planner.Reporter;
import io.flotilla.persistence.kryo.MessageRefusal;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class NodeGateTest {
  private static MessageRefusal refusalAtLevel2(Object unstamped) {
    MemoryFolder folder = new MemoryFolder();
    folder.raiseTo(2);
    NodeGate gate = new NodeGate(new ClusterDirectory(Views.configured(List.of())), folder);
    return gate.refusalOf(unstamped, OptionalLong.empty()).orElseThrow();
  }

  @Test
  void theQuestionOfAJoiningNodeToThePlannerIsRefusedQuietly() {
    assertThat(refusalAtLevel2(new Planner.GetOverview(null)).isExpected()).isTrue();
  }

  @Test
  void otherMessagesWithoutAnIdAreWorthALineInTheLog() {
    assertThat(refusalAtLevel2(new Reporter.GetReport(null)).isExpected()).isFalse();
  }
}
