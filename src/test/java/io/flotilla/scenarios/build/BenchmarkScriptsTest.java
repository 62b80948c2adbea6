package io.flotilla.scenarios.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Cli;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs copies of the scripts in a folder without the launcher, so that none can build Flotilla or start a node. */
class BenchmarkScriptsTest {
  private static final Path BENCHMARKS = Path.of("benchmarks");

  @TempDir
  private Path root;

  static Stream<String> scripts() {
    return Stream.of(BENCHMARKS.toFile().listFiles(File::isFile)).map(File::getName).filter(name -> !name.contains(".")).sorted();
  }

  @BeforeEach
  void copyHelpers() throws IOException {
    for (Path helper : Modules.filesBelow(BENCHMARKS.resolve("lib"), ".sh")) {
      Files.createDirectories(root.resolve(helper).getParent());
      Files.copy(helper, root.resolve(helper));
    }
  }

  @ParameterizedTest
  @MethodSource("scripts")
  void eachScriptExplainsItself(String script) throws Exception {
    Cli.Result help = run(script, "--help");

    assertThat(help.status()).as(help.err()).isZero();
    assertThat(help.out()).contains("usage: benchmarks/" + script);
    assertThat(BENCHMARKS.resolve(script)).isExecutable();
    assertThat(BENCHMARKS.resolve("README.md")).content().contains("| `" + script + "` |");
  }

  @ParameterizedTest
  @MethodSource("scripts")
  void eachScriptRefusesUnknownOptionsAndParts(String script) throws Exception {
    assertRefused(run(script, "--colour red"), "--colour: unknown option");
    assertRefused(run(script, "--parts nothing"), "--parts");
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      etcd;  --parts loads,kill;   --parts = loads,kill: must be a list of loads, kubernetes, kills
      etcd;  --parts kills,kills;  --parts = kills,kills: must not name an item twice
      etcd;  --rounds 0;           --rounds = 0: must be
      etcd;  --warm-up 1m;         --warm-up = 1m: must be
      etcd;  --work --rounds;      --work needs a value
      etcd;  --rounds;             --rounds needs a value
      etcd;  5;                    5: unknown option
      check; --sizes 100,20;       --sizes = 100,20: must be in rising order
      """)
  void aRefusalNamesTheRule(String script, String arguments, String message) throws Exception {
    assertRefused(run(script, arguments), message);
  }

  @ParameterizedTest
  @CsvSource({"rate, 900 1200 300, 300 600 600, 900 | 600 | 1.50 | 0.50 to 3.00",
      "cost, 2 4, 8 4, 3.00 | 6.00 | 2.00 | 1.00 to 4.00",
      "cost, 12.26, 22.24, 12.3 | 22.2 | 1.81 | 1.81 to 1.81",
      "cost, 12.5, 0.25, 12.5 | 0.250 | 0.02 | 0.02 to 0.02"})
  void aRatioIsTheQuotientOfTheMediansWithTheRangeOfTheRounds(String kind, String ours, String theirs, String cells) throws Exception {
    Cli.Result result = bash("""
        . benchmarks/lib/rounds.sh
        WORK=.
        for value in %s; do record figure ours $value; done
        for value in %s; do record figure theirs $value; done
        comparison %s figure ours theirs
        """.formatted(ours, theirs, kind));

    assertThat(result.out()).as(result.err()).isEqualTo(cells);
  }

  private static void assertRefused(Cli.Result result, String message) {
    assertThat(result.err()).contains(message);
    assertThat(result.status()).isEqualTo(2);
  }

  private Cli.Result run(String script, String arguments) throws IOException, InterruptedException {
    Path file = BENCHMARKS.resolve(script);
    Files.copy(file, root.resolve(file), StandardCopyOption.REPLACE_EXISTING);
    return bash("bash " + file + " " + arguments);
  }

  private Cli.Result bash(String commands) throws IOException, InterruptedException {
    return Cli.run(new ProcessBuilder("bash", "-c", commands).directory(root.toFile()));
  }
}
