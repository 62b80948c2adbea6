package io.flotilla.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.MemoryFolder;
import io.flotilla.cluster.planner.Planner;
import io.flotilla.cluster.planner.Reporter;
import io.flotilla.persistence.kryo.MessageRefusal;
import io.flotilla.raft.actor.RaftPeer;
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
  void theQuestionsAndAnswersOfAStartingNodeAreRefusedQuietly() {
    assertThat(List.of(new Planner.GetOverview(null), new Reporter.GetReport(null), Views.configured(List.of())))
        .allMatch(message -> refusalAtLevel2(message).isExpected());
  }

  @Test
  void aReplicaWithoutAnIdIsWorthALineInTheLog() {
    assertThat(refusalAtLevel2(new RaftPeer.PeerMessage(null, null, true)).isExpected()).isFalse();
  }
}
