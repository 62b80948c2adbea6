package io.flotilla.scenarios.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Cli;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code deploy/update-pods} against a script in place of kubectl. A replaced pod is ready five ticks after its eviction. */
@Tag("slow")
@Tag("tools")
class UpdatePodsTest {
  private static final Path TOOLS = Path.of("src/test/resources/kubernetes").toAbsolutePath();

  /** Each pod is given by its revision, and the tick from which it is ready. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', value = {
      "all are ready          | old 0  | old 0  | old 0  | 0 | flotilla-0 at 0, flotilla-1 at 5, flotilla-2 at 10",
      "a new one is down      | new 7  | old 0  | old 0  | 0 | flotilla-1 at 7, flotilla-2 at 12",
      "an old one is broken   | old 0  | old 99 | old 0  | 0 | flotilla-1 at 0, flotilla-0 at 5, flotilla-2 at 10",
      "two are down           | old 99 | old 99 | old 0  | 1 | ''",
      "a new one stays down   | old 0  | old 0  | new 99 | 1 | ''",
      "all are up to date     | new 0  | new 0  | new 0  | 0 | ''"})
  void aPodIsStoppedOnlyWhileAllOthersAreReady(String name, String first, String second, String third, int status, String evictions,
      @TempDir Path folder) throws Exception {
    String[] pods = {first, second, third};
    for (int number = 0; number < pods.length; number++) {
      Files.writeString(folder.resolve("flotilla-" + number), pods[number].replace(" ", " -1 ") + "\n");
    }
    Files.writeString(folder.resolve("tick"), "0");
    Files.createFile(folder.resolve("evictions"));
    ProcessBuilder script = new ProcessBuilder(Image.DEPLOY.resolve("update-pods").toAbsolutePath().toString(), "-n", "shop");
    script.directory(folder.toFile()).environment().merge("PATH", TOOLS.toString(), (old, tools) -> tools + File.pathSeparator + old);

    Cli.Result result = Cli.run(script);

    assertThat(String.join(", ", Files.readAllLines(folder.resolve("evictions")))).as(name).isEqualTo(evictions);
    assertThat(result.status()).as(result.err()).isEqualTo(status);
    assertThat(result.out()).contains(status == 0 ? "All 3 pods are up to date and ready." : "waiting for /readyz of flotilla-");
    if (third.equals("new 99")) {
      assertThat(result.out()).contains("waiting for /readyz of flotilla-2; do not stop flotilla-0 flotilla-1");
    }
  }
}
