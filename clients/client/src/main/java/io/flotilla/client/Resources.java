package io.flotilla.client;

import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Things that end with their owner, such as the leases of a client, or the waits of a lease. Thread-safe. */
final class Resources {
  /** Callbacks on a future of the owner could not be removed, and would pile up. */
  private final Set<Runnable> closers = ConcurrentHashMap.newKeySet();
  private volatile boolean isClosed;

  /** Runs {@code closer} when the owner ends, unless {@code ended} completes before. It may run more than once. */
  void add(Runnable closer, CompletionStage<?> ended) {
    closers.add(closer);
    ended.whenComplete((value, failure) -> closers.remove(closer));
    if (isClosed) {
      closer.run();
    }
  }

  void close() {
    isClosed = true;
    closers.forEach(Runnable::run);
  }
}
