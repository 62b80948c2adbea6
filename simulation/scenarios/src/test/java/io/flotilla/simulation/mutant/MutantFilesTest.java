package io.flotilla.simulation.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Finds the mutants that a change of the source has outdated, without playing them. */
class MutantFilesTest {
  static Stream<Named<Mutant>> mutants() throws IOException {
    return Mutant.all().stream().map(mutant -> Named.of(mutant.name(), mutant));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("mutants")
  void itsTextOccursOnceAndItsScenarioExists(Mutant mutant) throws IOException {
    String original = Files.readString(Mutant.REPOSITORY.resolve(mutant.source()));

    assertThat(mutant.applyTo(original).equals(original)).as("%s changes nothing", mutant.name()).isFalse();
    assertThat(mutant.scenario().id()).isEqualTo(mutant.hunt());
  }

  @Test
  void eachMutantHasItsOwnNameAndIsPlayedInAnArea() throws IOException {
    List<String> played = Stream.of(MutantsTest.class.getDeclaredMethods())
        .flatMap(method -> Stream.of(method.getAnnotationsByType(Tag.class))).map(Tag::value).toList();

    assertThat(Mutant.all()).extracting(Mutant::name).doesNotHaveDuplicates();
    assertThat(Mutant.all()).allSatisfy(mutant -> assertThat(mutant.area()).as("the folder of " + mutant.name()).isIn(played));
  }
}
