package io.flotilla.raft.machine;

/**
 * For a state machine of Flotilla's own services that is usually quick, but may need tens of milliseconds for some requests. The
 * replica then calls it on another thread than the event loop. No result depends on the answers, so they may be guesses. They
 * must be quick, and must not throw.
 */
public interface SlowWork {
  boolean isSlowCommand(byte[] command);

  boolean isSlowQuery(byte[] query);

  /** Whether a start would be much quicker with a new snapshot, although the log since the last one is smaller than the state. */
  default boolean isReplaySlow() {
    return false;
  }
}
