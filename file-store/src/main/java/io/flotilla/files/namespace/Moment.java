package io.flotilla.files.namespace;

import io.flotilla.cluster.quota.QuotaUse;
import java.util.Optional;

/**
 * When a command is applied.
 *
 * @param timeMillis the group's time
 * @param holdMillis how long the pins of this command last
 * @param wallMillis the time of day that new versions get. A slow clock cannot make them seem old
 * @param dateMillis that of the {@link Calendar}
 * @param level the group's
 * @param isRetry whether the client has made an earlier attempt at this call
 */
record Moment(long index, long timeMillis, long holdMillis, long wallMillis, long dateMillis, int level, Room room, boolean isRetry) {
  /** Pins end at multiples of this, so that one alarm ends many. */
  private static final long STEP_MILLIS = 500;

  static Moment of(long index, long timeMillis, Proposal proposal, long dateMillis, int level) {
    long wallMillis = dateMillis == Calendar.UNKNOWN ? proposal.wallMillis() : Math.max(proposal.wallMillis(), dateMillis);
    return new Moment(index, timeMillis, Math.max(0, proposal.holdMillis()), wallMillis, dateMillis, level, Room.UNLIMITED, false);
  }

  /** The group's time at which the pins of this command end; never 0. */
  long heldUntilMillis() {
    return ((timeMillis + holdMillis) / STEP_MILLIS + 1) * STEP_MILLIS;
  }

  Moment withHold(long millis) {
    return new Moment(index, timeMillis, millis, wallMillis, dateMillis, level, room, isRetry);
  }

  Moment withQuota(QuotaUse quota) {
    return new Moment(index, timeMillis, holdMillis, wallMillis, dateMillis, level, new Room(Optional.of(quota)), isRetry);
  }

  Moment withAttempt(Attempt attempt) {
    return new Moment(index, timeMillis, holdMillis, wallMillis, dateMillis, level, room, attempt.isRetry());
  }
}
