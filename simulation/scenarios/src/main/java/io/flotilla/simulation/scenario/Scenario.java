package io.flotilla.simulation.scenario;

import io.flotilla.simulation.world.World;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A scripted sequence of events in a cluster, and the conditions that must hold. The script is code that runs in virtual time. The seed of the
 * world decides everything that the script leaves open.
 *
 * @param id a family and a number, such as {@code RE1} for the first scenario about Raft elections. {@code PF}: a scripted run for one pitfall
 * @param title the name in the suites, if the scenario is from there
 * @param play runs the scenario, and throws if a condition does not hold
 */
public record Scenario(String id, String title, Consumer<World> play) {
  /** The same scenario on a cluster in which the nodes with these numbers are witnesses. */
  public Scenario withWitnesses(int... numbers) {
    return new Scenario(id, title, world -> {
      IntStream.of(numbers).forEach(world::declareWitness);
      play.accept(world);
    });
  }

  @Override
  public String toString() {
    return id + " " + title;
  }
}
