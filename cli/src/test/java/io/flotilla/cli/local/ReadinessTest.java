package io.flotilla.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadinessTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {"reasons":["g1: no leader"]}                                      | g1: no leader
      {"reasons":["g1: no leader","g2: no leader","meta: no leader"]}    | g1: no leader (1 of 3 reasons)
      {"reasons":["g1: no leader","g2: run: flotilla nodes repair n2"]}  | g2: run: flotilla nodes repair n2
      {"detail":"too many connections"}                                  | too many connections
      <html>                                                             | not ready
      """)
  void showsOneReasonForEachNode(String problem, String shown) {
    assertThat(Readiness.reasonIn(problem.getBytes(StandardCharsets.UTF_8))).isEqualTo(shown);
  }
}
