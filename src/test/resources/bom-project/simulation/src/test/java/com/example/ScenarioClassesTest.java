package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.simulation.Faults;
import io.flotilla.simulation.scenario.ScenarioRun;
import io.flotilla.simulation.scenario.all.Scenarios;
import org.junit.jupiter.api.Test;

class ScenarioClassesTest {
  @Test
  void flotillaSimulationHasTheEngineAndTheScenarios() {
    assertThat(Faults.swarm(1)).isNotNull();
    assertThat(ScenarioRun.play(Scenarios.find("RE1").orElseThrow(), 1).failure()).isEmpty();
  }
}
