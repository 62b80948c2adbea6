package io.flotilla.soak.load;

import io.flotilla.simulation.linearizability.Outcome;

/** One client of a service, in the checker's terms. If a write throws anything but {@link NotApplied}, its outcome is unknown. */
interface Store extends AutoCloseable {
  /** The service has guaranteed that the write will never take effect. */
  final class NotApplied extends Exception {
    NotApplied(Throwable cause) {
      super(cause);
    }
  }

  Outcome get(String key) throws Exception;

  Outcome put(String key, String value) throws Exception;

  /** Returns {@code Outcome.NotApplied} if the version differs, and the service does not say how. Version 0 means absent. */
  Outcome putIfVersion(String key, String value, long version) throws Exception;

  /** Whether {@link #put} may be called. Otherwise each write is conditional, and follows a read. */
  default boolean hasVersions() {
    return true;
  }

  @Override
  void close();
}
