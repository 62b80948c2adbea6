package io.flotilla.etcd.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.check.CheckVerdict;
import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.etcd.wire.ClusterMessages.AlarmMember;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.ReplicaStatus;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** n1 leads, and n2 is asked. */
class GroupAlarmsTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      n1 n2 n3:disk              |
      n1:disk n2 n3              |
      n1 n2 n3:store             |
      n1 n2 n3:quarantine        |
      n1 n2:disk n3              | n2
      n1 n2:quarantine n3        | n2
      n1:store n2 n3             | n1
      n1:disk n2 n3:disk         | n1 n3
      n1:disk n2 n3:down         | n1
      n1 n2 n3.witness:disk      |
      n1:disk n2 n3.witness      | n1
      """)
  void anotherMembersAlarmIsListedOnlyIfTheGroupRefusesWrites(String group, String listed) {
    assertThat(alarmsOf(group, Optional.empty()).listedAt("n2")).map(AlarmMember::memberId).isEqualTo(idsOf(listed));
  }

  @ParameterizedTest
  @CsvSource({"n3, ", ", n1 n2 n3"})
  void anotherMembersDifferenceIsListedOnlyIfNoMajorityAgrees(String minority, String listed) {
    CheckVerdict verdict = new CheckVerdict(CheckVerdict.Outcome.DIFFERENT, 7, Stream.ofNullable(minority).toList(), "why");
    GroupAlarms alarms = alarmsOf("n1 n2 n3", Optional.of(verdict));

    assertThat(alarms.listedAt("n2")).map(AlarmMember::memberId).isEqualTo(idsOf(listed));
    assertThat(alarms.all()).map(AlarmMember::memberId).contains(Replicas.memberIdOf("n3"));
  }

  private static List<Long> idsOf(String nodes) {
    return Stream.ofNullable(nodes).flatMap(all -> Stream.of(all.split(" "))).map(Replicas::memberIdOf).toList();
  }

  private static GroupAlarms alarmsOf(String group, Optional<CheckVerdict> verdict) {
    List<String[]> nodes = Stream.of(group.split(" ")).map(node -> (node + ":").split(":", -1)).toList();
    Membership voters = Membership.ofVoters(new TreeSet<>(nodes.stream().map(node -> PeerId.of(node[0])).toList()));
    return new GroupAlarms(nodes.stream().map(node -> new MemberAlarms(node[0], conditionsOf(node[0], node[1]), verdict)).toList(),
        nodes.stream().filter(node -> !node[1].equals("down")).map(node -> new ReplicaStatus(EtcdGroup.ID, PeerId.of(node[0]),
            "follower", Optional.of(PeerId.of("n1")), 1, 1, 1, 1, 0, voters, true, 0, 0, 0, 0)).toList());
  }

  private static List<NodeCondition> conditionsOf(String node, String condition) {
    return switch (condition) {
      case "disk" -> List.of(new NodeCondition(NodeCondition.Kind.FULL_DISK, "the disk"));
      case "store" -> List.of(new NodeCondition(NodeCondition.Kind.FULL_STORE, "the store"));
      case "quarantine" -> List.of(NodeCondition.quarantined(node, EtcdGroup.ID, "why"));
      default -> List.of();
    };
  }
}
