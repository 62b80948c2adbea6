package io.flotilla.raft;

import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What a replica learns from its node instead of from Raft's messages. The collections are not copied, so the caller
 * must not change them.
 *
 * @param health that of this replica
 * @param fullDisks the members whose disks had no room for more data when they last reported, including this replica
 * @param hasPulses whether the node sends pulses in place of a resting leader's heartbeats
 * @param pulsedNanos by node, when a pulse last showed that its replica agrees with this one
 * @param pausedNanos when this process last resumed after a pause
 * @param alarmMillis the group's time at which the state machine wants its next command
 * @param slowWriteNanos the latency of this replica's writes. 0 if they take less than a heartbeat interval
 */
public record Observations(Health health, Set<PeerId> fullDisks, boolean hasPulses, Map<String, Long> pulsedNanos,
    OptionalLong pausedNanos, OptionalLong alarmMillis, long slowWriteNanos) {
  static final Observations NONE =
      new Observations(Health.PROMPT, Set.of(), false, Map.of(), OptionalLong.empty(), OptionalLong.empty(), 0);

  /**
   * How long a follower's answer waits for a disk like this one: for the write in progress, and then for its own.
   * Otherwise slow disks would count as slow links, and each sync would carry only the smallest window.
   */
  public long diskDelayNanos() {
    return 2 * slowWriteNanos;
  }
}
