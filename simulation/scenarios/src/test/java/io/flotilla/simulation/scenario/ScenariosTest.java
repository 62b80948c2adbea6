package io.flotilla.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.simulation.scenario.all.Scenarios;
import java.util.Locale;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays each scenario with seed 1. So a scenario for a bug must find it with any seed. {@code -Dsim.seed=N} and {@code -Dsim.seeds=COUNT} choose
 * other seeds, and {@code ./flotilla simulate} plays any range. {@code mvn test} plays only the first scenario of each family, such as RE1.
 */
class ScenariosTest {
  private static final long FIRST_SEED = Long.getLong("sim.seed", 1);
  private static final int SEEDS = Integer.getInteger("sim.seeds", 1);

  static Stream<Arguments> firstRuns() {
    return runsOf(Scenarios.all().stream().filter(ScenariosTest::isFirstOfItsFamily));
  }

  static Stream<Arguments> otherRuns() {
    return runsOf(Scenarios.all().stream().filter(scenario -> !isFirstOfItsFamily(scenario)));
  }

  private static boolean isFirstOfItsFamily(Scenario scenario) {
    return scenario.id().matches("[A-Z]+1|MR-QUIET");
  }

  private static Stream<Arguments> runsOf(Stream<Scenario> scenarios) {
    return scenarios
        .flatMap(scenario -> LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS).mapToObj(seed -> Arguments.of(scenario, seed)));
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("firstRuns")
  @Execution(ExecutionMode.CONCURRENT)
  void allLawsHold(Scenario scenario, long seed) {
    ScenarioRun run = Players.play(scenario, seed);
    assertThat(run.failure()).as(run.toString()).isEmpty();
    assertThat(run.undecidedKeys()).as("%s. Give the scenario smaller histories", run).isEmpty();
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("otherRuns")
  @Execution(ExecutionMode.CONCURRENT)
  @Tag("verify")
  void allLawsHoldInTheOthers(Scenario scenario, long seed) {
    allLawsHold(scenario, seed);
  }

  @Test
  void idsAndTitlesAreUnique() {
    assertThat(Scenarios.all()).extracting(Scenario::id).doesNotHaveDuplicates();
    assertThat(Scenarios.all())
        .allSatisfy(scenario -> assertThat(Scenarios.find(scenario.title().toUpperCase(Locale.ROOT))).contains(scenario));
  }
}
