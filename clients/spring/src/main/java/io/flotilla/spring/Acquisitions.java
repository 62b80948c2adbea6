package io.flotilla.spring;

import io.flotilla.client.AsyncFlotilla;
import io.flotilla.client.Lock;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Asks the store for the locks of a registry, and knows each request until it has failed or its lock has ended. Thread-safe. */
final class Acquisitions {
  static final Duration UNLOCK_LIMIT = Duration.ofSeconds(5);

  private record Acquisition(CompletableFuture<?> request, CompletableFuture<Void> end) {}

  private final AsyncFlotilla store;
  private final Set<Acquisition> open = ConcurrentHashMap.newKeySet();
  private boolean isClosed;

  Acquisitions(AsyncFlotilla store) {
    this.store = store;
  }

  CompletableFuture<Lock> lock(String name, Duration ttl) {
    return start(() -> store.lock(name, ttl), Optional::of);
  }

  CompletableFuture<Optional<Lock>> tryLock(String name, Duration ttl, Duration wait) {
    return start(() -> store.tryLock(name, ttl, wait), Function.identity());
  }

  private synchronized <T> CompletableFuture<T> start(Supplier<CompletableFuture<T>> call, Function<T, Optional<Lock>> lockIn) {
    if (isClosed) {
      return CompletableFuture.failedFuture(closedException());
    }
    CompletableFuture<T> request = call.get();
    CompletionStage<Void> end =
        request.thenApply(lockIn).exceptionally(failure -> Optional.empty()).thenCompose(Acquisitions::endOf);
    Acquisition acquisition = new Acquisition(request, end.toCompletableFuture());
    open.add(acquisition);
    end.thenRun(() -> open.remove(acquisition));
    return request;
  }

  /** An unlock ends the lock's lease. From then on, the client's close waits for the release. */
  private static CompletionStage<Void> endOf(Optional<Lock> granted) {
    return granted.map(lock -> lock.lease().lost()).orElseGet(() -> CompletableFuture.completedFuture(null));
  }

  /** A lock that is not unlocked in time is left to expire, because its thread may still be working. */
  void close() {
    synchronized (this) {
      isClosed = true;
    }
    open.forEach(acquisition -> acquisition.request().completeExceptionally(closedException()));
    CompletableFuture.allOf(open.stream().map(Acquisition::end).toArray(CompletableFuture<?>[]::new))
        .completeOnTimeout(null, UNLOCK_LIMIT.toMillis(), TimeUnit.MILLISECONDS).join();
  }

  private static IllegalStateException closedException() {
    return new IllegalStateException("the lock registry is closed");
  }
}
