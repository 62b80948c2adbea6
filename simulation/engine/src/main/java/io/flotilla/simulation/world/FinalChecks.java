package io.flotilla.simulation.world;

import java.util.ArrayList;
import java.util.List;

/** The comparisons of replicas with which a swarm ends. They are off in other runs, which may make replicas differ on purpose. */
public final class FinalChecks {
  public static final String LAW = "No false alarm";

  private final List<Runnable> checks = new ArrayList<>();
  private boolean areOn;

  FinalChecks() {}

  /** Call this before the first group or cluster is created. */
  public void turnOn() {
    areOn = true;
  }

  public boolean areOn() {
    return areOn;
  }

  /** The check may let time pass, and throws if the law is broken. */
  public void add(Runnable check) {
    if (areOn) {
      checks.add(check);
    }
  }

  /** Also runs the checks that are added meanwhile. */
  public void run() {
    while (!checks.isEmpty()) {
      checks.removeFirst().run();
    }
  }
}
