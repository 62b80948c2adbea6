package io.flotilla.kv.client;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** An application's calls in progress. A stopped actor system never replies, so this class ends them. Thread-safe. */
public final class OpenCalls {
  private final Set<Runnable> enders = ConcurrentHashMap.newKeySet();
  private volatile boolean isClosed;

  /**
   * Makes the call, unless the system has stopped.
   *
   * @param notSent the result if the system has stopped already
   * @param cutOff the result if it stops during the call
   */
  public <T> CompletableFuture<T> make(Supplier<CompletionStage<T>> call, Supplier<CompletableFuture<T>> notSent, T cutOff) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Runnable ender = () -> result.complete(cutOff);
    enders.add(ender);
    try {
      if (isClosed) {
        enders.remove(ender);
        return notSent.get();
      }
      call.get().whenComplete((value, failure) -> {
        enders.remove(ender);
        var _ = failure == null ? result.complete(value) : result.completeExceptionally(failure);
      });
      return result;
    } catch (RuntimeException refused) {
      enders.remove(ender);
      throw refused;
    }
  }

  public void close() {
    isClosed = true;
    enders.forEach(Runnable::run);
  }
}
