package io.flotilla.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotReadyTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {"reasons":["g1: no leader"]}                                      | g1: no leader
      {"reasons":["g1: no leader","g2: no leader","meta: no leader"]}    | g1: no leader (1 of 3 reasons)
      {"detail":"too many connections"}                                  | too many connections
      <html>                                                             | not ready
      """)
  void showsOneReasonForEachNode(String problem, String shown) {
    assertThat(NotReady.in(problem.getBytes(StandardCharsets.UTF_8)).reason()).isEqualTo(shown);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {"reasons":["g1: a","g2: b"],"groupsToRepair":["g2"],"removed":false}       | g2: b                     | true  | false
      {"reasons":["gone"],"groupsToRepair":[],"removed":true}                     | gone                      | false | true
      {"reasons":["g1: a was removed from b"],"groupsToRepair":[],"removed":false} | g1: a was removed from b  | false | false
      {"reasons":["g1: flotilla nodes repair"],"groupsToRepair":[],"removed":false} | g1: flotilla nodes repair | false | false
      """)
  void theFieldsDecideAndNotTheText(String problem, String shown, boolean needsRepair, boolean isRemoved) {
    assertThat(NotReady.in(problem.getBytes(StandardCharsets.UTF_8))).isEqualTo(new NotReady(shown, needsRepair, isRemoved));
  }
}
