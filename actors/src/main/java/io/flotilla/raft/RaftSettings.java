package io.flotilla.raft;

import java.time.Duration;

/**
 * The parameters of the algorithm. The configuration block {@code flotilla.raft} explains each of them.
 *
 * @param electionTimeoutMin the shortest silence after which a follower campaigns. A server also refuses its vote for this long after it heard
 *     from a leader
 * @param electionTimeoutMax the longest silence after which a follower campaigns. A leader also steps down if it has not heard from a majority
 *     for this long
 * @param maxAppendBytes the most bytes of entries in one AppendEntries. A single larger entry is still sent, alone
 * @param maxAppendEntries the most entries in one AppendEntries
 * @param maxInFlightAppends the most unanswered AppendEntries for one follower
 * @param leaseDuration how long lease reads trust a confirmed leadership. The assumed clock drift is already subtracted. Less than
 *     {@code electionTimeoutMin}
 * @param followerCommit whether this replica makes offers while it leads: see {@link FollowerCommit}
 */
public record RaftSettings(Duration heartbeatInterval, Duration electionTimeoutMin, Duration electionTimeoutMax,
    long maxAppendBytes, int maxAppendEntries, int maxInFlightAppends, Duration leaseDuration, boolean followerCommit) {
  public RaftSettings {
    require(heartbeatInterval.isPositive(), "heartbeat-interval (%s) must be positive", heartbeatInterval);
    require(electionTimeoutMin.compareTo(heartbeatInterval.multipliedBy(2)) >= 0,
        "election-timeout-min (%s) must be at least twice heartbeat-interval (%s)", electionTimeoutMin, heartbeatInterval);
    require(electionTimeoutMax.compareTo(electionTimeoutMin) > 0,
        "election-timeout-max (%s) must be greater than election-timeout-min (%s)", electionTimeoutMax, electionTimeoutMin);
    require(leaseDuration.compareTo(electionTimeoutMin) < 0,
        "the lease (%s) must be shorter than election-timeout-min (%s)", leaseDuration, electionTimeoutMin);
    require(maxAppendBytes > 0, "max-append-size (%s) must be positive", maxAppendBytes);
    require(maxAppendEntries > 0, "max-append-entries (%s) must be positive", maxAppendEntries);
  }

  /** With follower commit. */
  public RaftSettings(Duration heartbeatInterval, Duration electionTimeoutMin, Duration electionTimeoutMax,
      long maxAppendBytes, int maxAppendEntries, int maxInFlightAppends, Duration leaseDuration) {
    this(heartbeatInterval, electionTimeoutMin, electionTimeoutMax, maxAppendBytes, maxAppendEntries, maxInFlightAppends, leaseDuration, true);
  }

  public RaftSettings withoutFollowerCommit() {
    return new RaftSettings(heartbeatInterval, electionTimeoutMin, electionTimeoutMax, maxAppendBytes, maxAppendEntries,
        maxInFlightAppends, leaseDuration, false);
  }

  private static void require(boolean holds, String format, Object... values) {
    if (!holds) {
      throw new IllegalArgumentException("flotilla.raft: " + format.formatted(values));
    }
  }
}
