package io.flotilla.simulation.world;

/** What offers have caused in a run. The leader also answers each write, so a run without any offer would pass all laws too. */
public enum OfferUse {
  /** A follower has committed an entry before any other replica. */
  FIRST_COMMIT,
  /** A follower has answered a command of its node. */
  EARLY_ANSWER,
  /** A leader has held a confirmed read back until the commit of an offer. */
  HELD_READ
}
