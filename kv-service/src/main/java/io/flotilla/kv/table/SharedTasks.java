package io.flotilla.kv.table;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The long tasks in progress. A caller that repeats its request joins the task, and causes no further work. Thread-safe. */
final class SharedTasks<K> {
  private final Map<K, CompletableFuture<Void>> running = new ConcurrentHashMap<>();

  /** Joins the task with this key, or starts it. */
  CompletableFuture<Void> join(K key, Supplier<CompletionStage<Void>> task) {
    CompletableFuture<Void> own = new CompletableFuture<>();
    CompletableFuture<Void> other = running.putIfAbsent(key, own);
    if (other != null) {
      return other.copy();
    }
    task.get().whenComplete((_, failure) -> {
      running.remove(key);
      if (failure == null) {
        own.complete(null);
      } else {
        own.completeExceptionally(failure);
      }
    });
    return own.copy();
  }
}
