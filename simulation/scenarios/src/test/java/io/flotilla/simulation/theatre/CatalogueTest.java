package io.flotilla.simulation.theatre;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.all.Scenarios;
import org.junit.jupiter.api.Test;

class CatalogueTest {
  @Test
  void eachScenarioHasOneSubjectAndASentence() {
    assertThat(Catalogue.entries()).map(Catalogue.Entry::id)
        .containsExactlyInAnyOrderElementsOf(Scenarios.withSwarms().stream().map(Scenario::id).toList());
    assertThat(Catalogue.entries()).allMatch(entry -> !entry.subject().isEmpty() && entry.sentence().endsWith("."));
  }
}
