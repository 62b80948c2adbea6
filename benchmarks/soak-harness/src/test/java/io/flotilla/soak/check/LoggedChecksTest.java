package io.flotilla.soak.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoggedChecksTest {
  @ParameterizedTest
  @CsvSource({"has failed, has passed, PASSED", "has failed, has failed, UNDECIDED", "has found a difference, has passed, FAILED",
      "has passed, has failed: n2 is quarantined, FAILED"})
  void aLaterPassHidesNothing(String first, String second, Finding.Result result, @TempDir Path folder) throws IOException {
    Path log = Files.write(folder.resolve("n1.log"), List.of("The check of g1 " + first, "The check of g1 " + second));

    assertThat(LoggedChecks.check(List.of(log)).result()).isEqualTo(result);
  }
}
