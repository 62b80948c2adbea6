package io.flotilla.simulation.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays all scenario files, and compares the results with those in the files. {@code -Dscenario.record=true} writes the current results into the
 * files instead. Then the diff shows what has changed.
 */
class TextScenarioTest {
  private static final Path FILES = Path.of("src/test/resources/io/flotilla/simulation/core");

  static List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(FILES)) {
      return files.map(Path::getFileName).sorted().toList();
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("files")
  void givesTheResultsInTheFile(Path file) throws IOException {
    String expected = Files.readString(FILES.resolve(file));
    String played = TextScenario.play(expected);
    if (Boolean.getBoolean("scenario.record")) {
      Files.writeString(FILES.resolve(file), played);
    } else {
      assertThat(played).isEqualTo(expected);
    }
  }
}
