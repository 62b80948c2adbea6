package io.flotilla.cluster.placement;

import java.time.Duration;
import java.util.Optional;

/**
 * The time after a stall in which the planner gives a node no leadership. Otherwise a disk that keeps stalling would
 * interrupt writes each time. The node reports the remaining time as a negative {@link NodeReport#uptime}. So the planner
 * of an older version also waits, as for a node that has just started.
 */
public final class Probation {
  public static final Duration TIME = Duration.ofMinutes(5);

  private Probation() {}

  /** {@code sinceStall} is zero while the disk is stalled, and empty if the node has had no stall. */
  public static Duration reportedUptime(Duration uptime, Optional<Duration> sinceStall) {
    return sinceStall.map(since -> since.minus(TIME)).filter(Duration::isNegative).orElse(uptime);
  }

  static boolean appliesTo(NodeReport report) {
    return report.uptime().isNegative();
  }

  static boolean isStalled(NodeReport report) {
    return report.uptime().equals(TIME.negated());
  }

  static boolean hasWorkedFor(NodeReport report, Duration time) {
    return report.uptime().compareTo(time) >= 0;
  }
}
