package io.flotilla.soak.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MutationTest {
  private static final Path REPOSITORY = Path.of("../..");

  @TempDir
  private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"benchmarks/soak-harness/mutants/journal-not-synced.mutant",
      "simulation/scenarios/src/test/resources/mutants/files/files-confirm-before-sync.mutant",
      "simulation/scenarios/src/test/resources/mutants/consensus/read-without-quorum.mutant"})
  void theMutantsOfTheManualFitTheSource(String file) throws IOException {
    Mutation mutation = Mutation.read(REPOSITORY.resolve(file));

    assertThat(mutation.mutatedSource(REPOSITORY)).contains(mutation.put())
        .isNotEqualTo(Files.readString(REPOSITORY.resolve(mutation.source())));
  }

  @Test
  void anyTextIsReadAsItWasWritten() throws IOException {
    Random random = new Random(1);
    for (int run = 0; run < 200; run++) {
      Mutation written = new Mutation("a pitfall", Path.of("a/B.java"), "(" + text(random), text(random) + ")");
      Path file = Files.writeString(folder.resolve("any.mutant"), "pitfall: %s\nsource: %s\nseeds: 4\n---- find\n%s\n---- put\n%s\n"
          .formatted(written.pitfall(), written.source(), written.find(), written.put()));

      assertThat(Mutation.read(file)).isEqualTo(written);
    }
  }

  @Test
  void anotherFileIsRefused() throws IOException {
    Path file = Files.writeString(folder.resolve("notes.txt"), "pitfall: none\n");

    assertThatThrownBy(() -> Mutation.read(file)).hasMessageContaining("notes.txt: must have the lines");
  }

  private static String text(Random random) {
    String alphabet = "ab -:\n\\$ä";
    return random.ints(random.nextInt(30), 0, alphabet.length())
        .collect(StringBuilder::new, (text, index) -> text.append(alphabet.charAt(index)), StringBuilder::append).toString();
  }
}
