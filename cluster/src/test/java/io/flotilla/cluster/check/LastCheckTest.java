package io.flotilla.cluster.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.check.CheckVerdict.Outcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LastCheckTest {
  private static LastCheck of(long generation, long index, Outcome outcome) {
    return new LastCheck(generation, Groups.DESIRED_NUMBER, 0, new CheckVerdict(outcome, index, List.of(), ""));
  }

  @ParameterizedTest
  @CsvSource({"DIFFERENT, 1, 10, EQUAL, EQUAL", "DIFFERENT, 1, 8, EQUAL, DIFFERENT", "DIFFERENT, 1, 0, FAILED, DIFFERENT",
      "EQUAL, 1, 0, FAILED, FAILED", "EQUAL, 1, 8, DIFFERENT, EQUAL", "DIFFERENT, 2, 0, FAILED, FAILED", "EQUAL, 0, 10, DIFFERENT, EQUAL"})
  void aDifferenceStaysUntilALaterCheckPasses(Outcome atIndex9, long generation, long index, Outcome news, Outcome kept) {
    assertThat(of(1, 9, atIndex9).with(of(generation, index, news)).verdict().outcome()).isEqualTo(kept);
  }

  @ParameterizedTest
  @CsvSource({"EQUAL, PT23H, false", "EQUAL, PT24H, true", "EQUAL, PT-24H, true", "FAILED, PT59M, false", "FAILED, PT1H, true",
      "DIFFERENT, PT1H, true"})
  void aCheckThatHasNotPassedIsRepeatedSooner(Outcome outcome, Duration age, boolean isDue) {
    assertThat(of(0, 9, outcome).isDue(Groups.ofThree(), age.toMillis(), Duration.ofDays(1))).isEqualTo(isDue);
  }
}
