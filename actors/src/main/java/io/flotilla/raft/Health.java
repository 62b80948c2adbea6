package io.flotilla.raft;

/** How promptly a disk or a state machine does its work. A replica has the worse health of the two. */
public enum Health {
  PROMPT,
  /** It has recently come close to a stall. It works as usual, but a stalled leader would gain nothing by leaving. */
  SLOW,
  /** It has finished nothing for so long that the group must do without it. */
  STALLED;

  public Health orWorse(Health other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
