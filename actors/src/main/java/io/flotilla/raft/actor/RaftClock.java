package io.flotilla.raft.actor;

/** The two clocks of a replica. A simulation provides its own. Thread-safe. */
public interface RaftClock {
  /** A monotonic clock with an arbitrary origin, for timeouts and leases. */
  long nanos();

  /** Milliseconds since the epoch. Consensus does not depend on this clock, because wall clocks differ and jump. */
  long millis();

  /** The clocks of this machine. */
  static RaftClock system() {
    return new RaftClock() {
      @Override
      public long nanos() {
        return System.nanoTime();
      }

      @Override
      public long millis() {
        return System.currentTimeMillis();
      }
    };
  }
}
