package io.flotilla.files.namespace;

/**
 * When a command is applied.
 *
 * @param timeMillis the group's time
 * @param holdMillis how long the pins of this command last
 * @param wallMillis the time of day that new versions get. A slow clock cannot make them seem old
 * @param dateMillis that of the {@link Calendar}
 * @param level the group's
 */
record Moment(long index, long timeMillis, long holdMillis, long wallMillis, long dateMillis, int level) {
  /** Pins end at multiples of this, so that one alarm ends many. */
  private static final long STEP_MILLIS = 500;

  static Moment of(long index, long timeMillis, Proposal proposal, long dateMillis, int level) {
    long wallMillis = dateMillis == Calendar.UNKNOWN ? proposal.wallMillis() : Math.max(proposal.wallMillis(), dateMillis);
    return new Moment(index, timeMillis, Math.max(0, proposal.holdMillis()), wallMillis, dateMillis, level);
  }

  /** The group's time at which the pins of this command end; never 0. */
  long heldUntilMillis() {
    return ((timeMillis + holdMillis) / STEP_MILLIS + 1) * STEP_MILLIS;
  }

  Moment withHold(long millis) {
    return new Moment(index, timeMillis, millis, wallMillis, dateMillis, level);
  }
}
