package io.flotilla.cluster.register;

/** What the registers of a node report for its metrics. The methods must be thread-safe and fast. */
public interface RegisterEvents {
  RegisterEvents NONE = new RegisterEvents() {};

  /** This proposer has begun a further attempt, after a refusal or a timeout. */
  default void retried() {}

  /** This node's acceptor now has so many names, with or without a value. */
  default void stored(int names) {}

  /** This node has completed a sweep. */
  default void swept() {}
}
