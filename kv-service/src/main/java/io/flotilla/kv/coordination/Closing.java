package io.flotilla.kv.coordination;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** What a client must end and finish before it disconnects. Thread-safe. */
@SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
final class Closing {
  /** If the cluster does not reply within this time, the locks end with their leases. */
  private static final Duration LIMIT = Duration.ofSeconds(10);

  /** Each ends an open lease or watch, or sends a postponed request. */
  private final Set<Runnable> closers = ConcurrentHashMap.newKeySet();
  private final Set<CompletableFuture<?>> requests = ConcurrentHashMap.newKeySet();
  private boolean hasBegun;

  /** Starts a lease or a watch, unless the client is closing. */
  synchronized boolean maybeStart(Runnable start, Runnable closer, CompletionStage<Void> ended) {
    if (hasBegun) {
      return false;
    }
    closers.add(closer);
    ended.whenComplete((_, _) -> closers.remove(closer));
    start.run();
    return true;
  }

  /** Makes {@link #run} wait for the reply to this request. */
  void waitFor(CompletionStage<?> request) {
    CompletableFuture<?> ended = request.handle((_, _) -> null).toCompletableFuture();
    requests.add(ended);
    var _ = ended.thenRun(() -> requests.remove(ended));
  }

  /** Sends a request after the application's callbacks. If one of them closes the client, {@link #run} sends it. */
  <T> CompletionStage<T> sendAfter(Runnable callbacks, Supplier<CompletionStage<T>> request) {
    CompletableFuture<Void> due = new CompletableFuture<>();
    CompletionStage<T> reply = due.thenCompose(_ -> request.get());
    Runnable send = () -> due.complete(null);
    waitFor(reply);
    if (!maybeStart(() -> { }, send, due)) {
      send.run();
    }
    callbacks.run();
    send.run();
    return reply;
  }

  /** An interrupt does not end the wait. */
  void run() {
    begin();
    CompletableFuture.allOf(requests.toArray(CompletableFuture<?>[]::new))
        .completeOnTimeout(null, LIMIT.toMillis(), TimeUnit.MILLISECONDS).join();
    requests.clear();
  }

  private synchronized void begin() {
    if (!hasBegun) {
      hasBegun = true;
      closers.forEach(Runnable::run);
    }
  }
}
