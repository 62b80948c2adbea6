package io.flotilla.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.simulation.scenario.all.Scenarios;
import java.util.Locale;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays each scenario with seed 1. So a scenario for a bug must find it with any seed. {@code -Dsim.seed=N} and {@code -Dsim.seeds=COUNT} choose
 * other seeds, and {@code ./flotilla simulate} plays any range.
 */
class ScenariosTest {
  private static final long FIRST_SEED = Long.getLong("sim.seed", 1);
  private static final int SEEDS = Integer.getInteger("sim.seeds", 1);

  static Stream<Arguments> runs() {
    return Scenarios.all().stream()
        .flatMap(scenario -> LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS).mapToObj(seed -> Arguments.of(scenario, seed)));
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("runs")
  @Execution(ExecutionMode.CONCURRENT)
  void allLawsHold(Scenario scenario, long seed) {
    ScenarioRun run = Players.play(scenario, seed);
    assertThat(run.failure()).as(run.toString()).isEmpty();
  }

  @Test
  void idsAndTitlesAreUnique() {
    assertThat(Scenarios.all()).extracting(Scenario::id).doesNotHaveDuplicates();
    assertThat(Scenarios.all())
        .allSatisfy(scenario -> assertThat(Scenarios.find(scenario.title().toUpperCase(Locale.ROOT))).contains(scenario));
  }
}
