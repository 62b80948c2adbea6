package io.flotilla.simulation.mutant;

import io.flotilla.simulation.kernel.Kernel;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.ScenarioRun;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * Reads the files of mutants from standard input, plays the scenario of each until a law is broken, and prints the {@link Finding}.
 * This is a separate program, because mutants replace classes of its JVM.
 */
public final class MutantHunt {
  /** Precedes a file to play the mutant's lesson instead of its hunt. */
  static final String LESSON = "lesson ";

  private static final Executor PLAYER = Executors.newSingleThreadExecutor(Kernel.threads());

  private MutantHunt() {}

  public static void main(String[] args) {
    // The simulation leaves threads behind, which would keep the JVM alive.
    try {
      huntAll(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)));
    } catch (IOException | ClassNotFoundException | UnmodifiableClassException | RuntimeException | Error e) {
      e.printStackTrace(System.err);
      Runtime.getRuntime().halt(1);
    }
    Runtime.getRuntime().halt(0);
  }

  private static void huntAll(BufferedReader files) throws IOException, ClassNotFoundException, UnmodifiableClassException {
    Implant implant = new Implant();
    for (String line = files.readLine(); line != null; line = files.readLine()) {
      boolean isLesson = line.startsWith(LESSON);
      Mutant mutant = Mutant.read(Mutant.REPOSITORY.resolve(isLesson ? line.substring(LESSON.length()) : line));
      System.out.println(implantAndHunt(implant, mutant, isLesson).line());
      System.out.flush();
    }
  }

  private static Finding implantAndHunt(Implant implant, Mutant mutant, boolean isLesson)
      throws IOException, ClassNotFoundException, UnmodifiableClassException {
    // First, so that no mutant is active while the scenarios are created.
    Scenario scenario = isLesson ? mutant.lessonScenario() : mutant.scenario();
    try {
      implant.switchTo(mutant, Mutant.REPOSITORY);
    } catch (UnsupportedOperationException | IllegalArgumentException e) {
      return Finding.none(0, "cannot be applied: " + e.getMessage());
    }
    return isLesson ? CompletableFuture.supplyAsync(() -> LessonRun.of(scenario), PLAYER).join() : hunt(mutant, scenario);
  }

  private static Finding hunt(Mutant mutant, Scenario scenario) {
    for (int i = 0; i < mutant.seeds(); i++) {
      // Starts at the first seed, and continues with seed 1 after the last one. So the first seed changes only the order of the runs.
      long seed = 1 + (mutant.firstSeed() - 1 + i) % mutant.seeds();
      ScenarioRun run = CompletableFuture.supplyAsync(() -> ScenarioRun.play(scenario, seed), PLAYER).join();
      if (run.failure().isPresent()) {
        ScenarioRun.Failure failure = run.failure().get();
        return new Finding(failure.law(), seed, i + 1, String.valueOf(failure.cause().getMessage()).lines().findFirst().orElse(""));
      }
    }
    return Finding.none(mutant.seeds(), "all laws held");
  }
}
