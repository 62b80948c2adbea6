package io.flotilla.simulation.raft;

/** An exception that a state machine throws on purpose, for its scenario. Any other exception of a state machine is a bug and fails the run. */
public final class PlannedFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  public PlannedFailure(String message) {
    super(message);
  }
}
