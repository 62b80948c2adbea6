package io.flotilla.client;

import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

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
    closeOn(Runnable::run);
  }

  void closeOn(Executor executor) {
    isClosed = true;
    closers.forEach(executor::execute);
  }
}
