package io.flotilla.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AbsencesTest {
  /** Each character is one look: {@code +} with a connection, {@code -} without, and {@code !} with a report. */
  @ParameterizedTest
  @CsvSource({"--+--+", "--!---", "+--!+--!"})
  void onlyALongAbsenceIsReportedAndOnlyOnce(String looks) {
    Absences absences = new Absences(2);

    looks.chars().forEach(look -> assertThat(absences.look(List.of("a:1"), Set.of(look == '+' ? "a:1" : "b:1")))
        .isEqualTo(look == '!' ? List.of("a:1") : List.of()));
  }
}
