package io.flotilla.simulation.world;

import java.time.Duration;

/** A leader makes no offers for a second after a lease read. So a swarm that needs both sends lease reads only in short bursts. */
public final class LeaseReads {
  private LeaseReads() {}

  public static boolean areDue(World world) {
    return Duration.ofNanos(world.nowNanos()).toMillis() % 3_000 >= 2_700;
  }
}
