package io.flotilla.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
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
}
