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
 */
public record Observations(Health health, Set<PeerId> fullDisks, boolean hasPulses, Map<String, Long> pulsedNanos,
    OptionalLong pausedNanos, OptionalLong alarmMillis) {
  static final Observations NONE =
      new Observations(Health.PROMPT, Set.of(), false, Map.of(), OptionalLong.empty(), OptionalLong.empty());
}
