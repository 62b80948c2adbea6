package io.flotilla.simulation.scenario;

import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.world.OfferUse;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The result of running one scenario with one seed.
 *
 * @param traceHash equal for equal runs
 * @param virtualTime duration in virtual time
 * @param steps number of messages, callbacks and timers
 * @param undecidedKeys the keys whose histories had too many orders to check them all
 * @param offerUses see {@link World#offerUses}
 */
public record ScenarioRun(Scenario scenario, long seed, long traceHash, Duration virtualTime, long steps, Optional<Failure> failure,
    List<String> undecidedKeys, Map<OfferUse, Long> offerUses) {
  /** The broken law, its cause, and the virtual time. */
  public record Failure(String law, Throwable cause, Duration at) {}

  /** Runs the scenario in this thread. */
  public static ScenarioRun play(Scenario scenario, long seed) {
    return play(scenario, seed, _ -> { });
  }

  /** Runs the scenario and writes every event to {@code trace}. This is slower. */
  public static ScenarioRun replay(Scenario scenario, long seed, Consumer<String> trace) {
    return play(scenario, seed, world -> world.readTrace(trace));
  }

  /** Runs the scenario in a world that the caller has prepared. */
  public static ScenarioRun play(Scenario scenario, long seed, Consumer<World> prepare) {
    try (World world = World.of(seed)) {
      prepare.accept(world);
      Optional<Failure> failure = failureOf(scenario, world);
      return new ScenarioRun(scenario, seed, world.trace().hash(), now(world), world.kernel().steps(), failure, world.undecidedKeys(),
          world.offerUses());
    }
  }

  private static Optional<Failure> failureOf(Scenario scenario, World world) {
    try {
      scenario.play().accept(world);
      world.throwIfFailed();
      return Optional.empty();
    } catch (LawBroken broken) {
      return Optional.of(new Failure(broken.law(), broken, now(world)));
    } catch (AssertionError | RuntimeException failed) {
      return Optional.of(new Failure(failed.getClass().getSimpleName(), failed, now(world)));
    }
  }

  private static Duration now(World world) {
    return Duration.ofNanos(world.nowNanos());
  }

  /** The command that repeats this run with a trace. The launcher tells how it was called; tests run without it. */
  public String replayCommand() {
    String launcher = System.getProperty("flotilla.launcher", "./flotilla");
    return "%s simulate --scenario %s --seeds %d..%d --trace".formatted(launcher, scenario.id(), seed, seed);
  }

  @Override
  public String toString() {
    return failure.map(broken -> "%s, seed %d: %s broke after %.3f s of virtual time%n  %s%n  replay: %s".formatted(scenario, seed,
        broken.law, broken.at.toNanos() / 1e9, broken.cause.getMessage(), replayCommand()))
        .orElseGet(() -> "%s, seed %d: held for %.3f s of virtual time%s".formatted(scenario, seed, virtualTime.toNanos() / 1e9,
            undecidedKeys.isEmpty() ? "" : ", but the histories of these keys are undecided: " + String.join(", ", undecidedKeys)));
  }
}
