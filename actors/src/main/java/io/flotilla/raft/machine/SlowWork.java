package io.flotilla.raft.machine;

/**
 * For a state machine of Flotilla's own services that is usually quick, but may need tens of milliseconds for some requests. The
 * replica then calls it on another thread than the event loop. The answers choose only the thread, so they may be guesses. They
 * must be quick, and must not throw.
 */
public interface SlowWork {
  boolean isSlowCommand(byte[] command);

  boolean isSlowQuery(byte[] query);
}
