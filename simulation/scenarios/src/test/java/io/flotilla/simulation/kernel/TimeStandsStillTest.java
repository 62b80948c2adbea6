package io.flotilla.simulation.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.ScenarioRun;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class TimeStandsStillTest {
  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)   // fails if the run never ends
  void aRunWithoutProgressOfTimeFailsAndDoesNotAffectTheNextRun() {
    Scenario endless = new Scenario("T1", "Endless", world -> {
      repeatForeverWithoutDelay(world);
      world.advance(Duration.ofSeconds(1));
    });
    ScenarioRun run = ScenarioRun.play(endless, 1);
    assertThat(run.failure()).hasValueSatisfying(failure -> {
      assertThat(failure.law()).isEqualTo("TimeStandsStill");
      assertThat(failure.cause()).hasMessageContaining("without any time passing");
    });
    assertThat(ScenarioRun.play(new Scenario("T2", "Next", world -> world.advance(Duration.ofSeconds(1))), 1).failure()).isEmpty();
  }

  private static void repeatForeverWithoutDelay(World world) {
    world.after(Duration.ZERO, () -> repeatForeverWithoutDelay(world));
  }
}
