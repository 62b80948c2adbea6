package io.flotilla.files.namespace;

/**
 * When a command is applied.
 *
 * @param timeMillis the group's time
 * @param heldUntilMillis the group's time at which the pins of this command end; never 0
 */
record Moment(long index, long timeMillis, long heldUntilMillis, long wallMillis) {
  /** Pins end at multiples of this, so that one alarm ends many. */
  private static final long STEP_MILLIS = 500;

  static Moment of(long index, long timeMillis, Proposal proposal) {
    long endMillis = timeMillis + Math.max(0, proposal.holdMillis());
    return new Moment(index, timeMillis, (endMillis / STEP_MILLIS + 1) * STEP_MILLIS, proposal.wallMillis());
  }
}
