package io.flotilla.simulation.kernel;

import java.time.Duration;

/**
 * Too many steps ran at one moment, so the run would never end. Typical causes: actors that always reply to each other, or a timer without
 * delay.
 */
public final class TimeStandsStill extends RuntimeException {
  private static final long serialVersionUID = 1;

  TimeStandsStill(long steps, Duration at, Object latest) {
    super("%d steps at %.6f s without any time passing; the latest was %s".formatted(steps, at.toNanos() / 1e9, latest));
  }
}
