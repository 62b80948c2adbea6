package io.flotilla.simulation.scenario;

import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.law.LawBroken;
import java.time.Duration;

/** Runs several fibers concurrently and waits for them. */
public final class Together {
  private final Simulation simulation;
  private int underWay;

  public Together(Simulation simulation) {
    this.simulation = simulation;
  }

  public void go(String name, Runnable body) {
    underWay++;
    simulation.go(name, () -> {
      body.run();
      underWay--;
    });
  }

  public int underWay() {
    return underWay;
  }

  /** Waits until all fibers have ended. False if the time limit passed first. */
  boolean ended(Duration atMost) {
    return simulation.until(() -> underWay == 0, atMost);
  }

  public void join(Duration atMost) {
    LawBroken.require(ended(atMost), "Progress", "%d fibers have not ended within %s%n%s", underWay, atMost, simulation.describe());
  }
}
