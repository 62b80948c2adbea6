package io.flotilla.soak.report;

import io.flotilla.soak.fault.Fault;
import io.flotilla.soak.load.Service;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;

/**
 * A round as it has happened.
 *
 * @param family that of the round's main fault
 * @param recovery the time from the end until each service answered all its clients again. It lacks the services that did not
 */
public record Episode(String description, Fault.Family family, long beganNanos, long endedNanos, Map<Service, Duration> recovery) {
  public Episode {
    recovery = Map.copyOf(recovery);
  }

  public Duration slowestRecovery() {
    return recovery.values().stream().max(Comparator.naturalOrder()).orElse(Duration.ZERO);
  }
}
