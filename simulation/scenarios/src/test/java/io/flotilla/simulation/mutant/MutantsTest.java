package io.flotilla.simulation.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Removes one rule at a time from the product, and checks that one of the expected laws detects this. Plays all mutants, unless
 * {@code -Dmutants} makes a {@link Selection}. Each of JUnit's threads plays them in a JVM of its own.
 */
@Tag("slow")
@Tag("mutants")
class MutantsTest {
  /** A mutant that needs more runs is reported, because it slows down every build. */
  private static final int FEW_RUNS = 3;

  private static final Queue<Hunter> IDLE = new ConcurrentLinkedQueue<>();

  @TempDir
  private static Path temporary;

  static Stream<Named<Mutant>> mutants() throws IOException, InterruptedException {
    String choice = System.getProperty("mutants");
    List<Mutant> chosen = choice == null ? Mutant.all() : Selection.of(choice, Mutant.all(), Mutant.REPOSITORY);
    System.out.printf("Mutants to play: %d%n", chosen.size());
    // Mutants of one source replace the same classes. So less compiled code is lost if they follow each other.
    return chosen.stream().sorted(Comparator.comparing(Mutant::source)).map(mutant -> Named.of(mutant.name(), mutant));
  }

  @AfterAll
  static void stopHunters() {
    IDLE.forEach(Hunter::close);
    IDLE.clear();
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("mutants")
  @Execution(ExecutionMode.CONCURRENT)
  void isDetected(Mutant mutant) throws IOException {
    Finding finding = play(mutant);

    assertThat(finding.law()).as("%s (%s): %s", mutant.name(), mutant.pitfall(), finding).isIn(mutant.laws());
    if (finding.runs() > FEW_RUNS) {
      System.out.printf("The mutant %s needed %d runs. Write \"first-seed: %d\" into %s%n",
          mutant.name(), finding.runs(), finding.seed(), mutant.file());
    }
  }

  private static Finding play(Mutant mutant) throws IOException {
    Hunter idle = IDLE.poll();
    Hunter hunter = idle == null ? new Hunter(temporary) : idle;
    Finding finding = hunter.play(mutant);
    IDLE.add(hunter);
    return finding;
  }
}
