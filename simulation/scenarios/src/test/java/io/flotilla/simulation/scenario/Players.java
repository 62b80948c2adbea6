package io.flotilla.simulation.scenario;

import io.flotilla.simulation.kernel.Kernel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/** Plays scenarios in {@link Kernel#threads()}, where they run faster than in JUnit's threads. Each thread keeps its kernel. */
public final class Players {
  /** As many as the tests that run at the same time. */
  private static final Executor THREADS = Executors.newFixedThreadPool(2, Kernel.threads());

  private Players() {}

  public static ScenarioRun play(Scenario scenario, long seed) {
    return CompletableFuture.supplyAsync(() -> ScenarioRun.play(scenario, seed), THREADS).join();
  }
}
