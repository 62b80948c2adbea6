package io.flotilla.client.internal;

import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The client's connections. Behind a load balancer, a lost machine leaves idle connections that are open but dead. An
 * {@link HttpClient} cannot be asked to avoid them, so a silence replaces the whole client. The former one ends with its
 * last exchange. Thread-safe.
 */
final class Connections {
  private static final System.Logger LOG = System.getLogger("io.flotilla.client");

  /** One {@link HttpClient}. */
  private static final class Pool {
    final HttpClient http;
    int exchanges;
    volatile boolean mayHaveIdleConnections;

    Pool(HttpClient http) {
      this.http = http;
    }

    void close() {
      try {
        HttpClient.class.getMethod("shutdownNow").invoke(http);
      } catch (ReflectiveOperationException e) {
        // Before Java 21, only the garbage collector closes the idle connections of an HttpClient and ends its thread.
      }
    }
  }

  private final HttpClient.Builder builder;
  /** The former pools that still have exchanges. */
  private final Set<Pool> retired = new HashSet<>();
  private Pool current;
  private volatile long generation;
  private boolean isClosed;

  Connections(HttpClient.Builder builder) {
    this.builder = builder;
    this.current = new Pool(builder.build());
  }

  /** Grows whenever the connections are replaced. */
  long generation() {
    return generation;
  }

  /** Returns the future of {@link HttpClient#sendAsync}. */
  CompletableFuture<?> send(HttpRequest request, HttpResponse.BodyHandler<Void> handler) {
    Pool pool = enter();
    CompletableFuture<?> response = pool.http.sendAsync(request, head -> {
      pool.mayHaveIdleConnections = true;
      return handler.apply(head);
    });
    CompletionStage<?> stage = response;
    stage.whenComplete((ignored, error) -> leave(pool));
    return response;
  }

  private synchronized Pool enter() {
    current.exchanges++;
    return current;
  }

  private void leave(Pool pool) {
    boolean isUnused;
    synchronized (this) {
      isUnused = --pool.exchanges == 0 && retired.remove(pool);
    }
    if (isUnused) {
      pool.close();
    }
  }

  /** A request that was sent in this generation is silent. Later requests use no connection of that generation. */
  void onSilence(long silentGeneration) {
    retire(silentGeneration).ifPresent(this::leave);
  }

  /** Counts as an exchange of the former pool, so that {@link #leave} closes it outside the lock. */
  private synchronized Optional<Pool> retire(long silentGeneration) {
    if (isClosed || silentGeneration != generation || !current.mayHaveIdleConnections) {
      return Optional.empty();
    }
    Pool next;
    try {
      next = new Pool(builder.build());
    } catch (UncheckedIOException e) {
      LOG.log(System.Logger.Level.WARNING, "Cannot replace the connections after a silence", e);
      return Optional.empty();
    }
    Pool former = enter();
    retired.add(former);
    current = next;
    generation = silentGeneration + 1;
    return Optional.of(former);
  }

  void close() {
    List<Pool> all;
    synchronized (this) {
      isClosed = true;
      all = new ArrayList<>(retired);
      all.add(current);
    }
    all.forEach(Pool::close);
  }
}
