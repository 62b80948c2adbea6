package io.flotilla.etcd.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.check.CheckVerdict;
import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.etcd.wire.ClusterMessages.AlarmType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberAlarmsTest {
  @ParameterizedTest
  @CsvSource(textBlock = """
      n1,         ,                EQUAL,     ,   false, false
      n1,         ,                FAILED,    ,   false, false
      n1,         g1,              EQUAL,     ,   false, false
      n1,         flotilla-etcd_1, EQUAL,     ,   true,  true
      n1,         ,                DIFFERENT, n1, true,  true
      n1,         ,                DIFFERENT, n2, false, false
      n1,         ,                DIFFERENT, ,   true,  false
      n3.witness, ,                DIFFERENT, ,   false, false
      """)
  void withoutAMajorityAllHaveTheAlarmButNoneIsUnready(String node, String quarantined, CheckVerdict.Outcome outcome, String minority,
      boolean isCorrupt, boolean isUnready) {
    MemberAlarms alarms = new MemberAlarms(node,
        Stream.ofNullable(quarantined).map(group -> NodeCondition.quarantined(node, group, "why")).toList(),
        Optional.of(new CheckVerdict(outcome, 7, Stream.ofNullable(minority).toList(), "why")));

    assertThat(alarms.types()).isEqualTo(isCorrupt ? List.of(AlarmType.CORRUPT) : List.of());
    assertThat(alarms.differsFromMajority()).isEqualTo(isUnready);
  }
}
