package io.flotilla.http;

import io.flotilla.port.budget.Holdings;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Limits the requests that wait for changes: streams, long polls and waits for locks. Ends them when their client closes its side of the
 * connection, or the node stops. Thread-safe.
 */
public final class Watchers {
  private final Places places;
  private final Holdings holdings = new Holdings(ConnectionBudget.MAX_WATCHERS);
  private final Set<Runnable> enders = ConcurrentHashMap.newKeySet();
  private volatile boolean isStopping;

  public Watchers(Places places) {
    this.places = places;
  }

  public Places places() {
    return places;
  }

  public int count() {
    return places.watchers();
  }

  /** Refuses the request (503) if the limit is reached, and its user has a fair part. */
  public void checkRoom(ClientConnection connection) {
    if (!places.hasRoomForWatcher() && !holdings.isBelowFairPart(connection.tenant(), 1)) {
      throw overloaded();
    }
  }

  private RefusedException overloaded() {
    return Problem.overloaded("the limit of %d watchers is reached".formatted(count()), ConnectionBudget.MAX_WATCHERS).refused();
  }

  /** Waits for a result. Returns {@code otherwise} at once if the limit is reached, the client has gone, or the node stops. */
  public <T> CompletionStage<T> await(ClientConnection connection, Supplier<CompletionStage<T>> wait, T otherwise) {
    if (isStopping || !maybeTakePlace(connection)) {
      return CompletableFuture.completedFuture(otherwise);
    }
    CompletableFuture<T> result = wait.get().toCompletableFuture().copy();
    Runnable release = hold(connection, () -> result.complete(otherwise));
    return result.whenComplete((_, _) -> release.run());
  }

  /** Counts a stream from now until it is closed. Refuses the request (503) if the limit is reached. */
  public Pieces stream(ClientConnection connection, Pieces events) {
    if (!maybeTakePlace(connection)) {
      throw overloaded();
    }
    return new CountedStream(connection, events);
  }

  private boolean maybeTakePlace(ClientConnection connection) {
    if (places.tryAddWatcher()) {
      return true;
    }
    boolean hasPlace = holdings.maybeDisplaceFor(connection.tenant(), 1);
    if (hasPlace) {
      places.addWatcherAsSuccessor();
    }
    return hasPlace;
  }

  /** Returns the action that frees the place. A displaced watcher also loses its connection, which would keep the memory. */
  private Runnable hold(ClientConnection connection, Runnable ender) {
    Holdings.Holding holding = holdings.newHolding(() -> true, () -> {
      ender.run();
      connection.close();
    });
    enders.add(ender);
    connection.beginWatching(ender);
    holding.set(connection.tenant(), 1);
    return () -> {
      holding.release();
      connection.endWatching();
      enders.remove(ender);
      places.removeWatcher();
    };
  }

  public void stop() {
    isStopping = true;
    enders.forEach(Runnable::run);
  }

  /** Running it ends the stream, and the wait for its next piece. */
  private final class CountedStream implements Pieces, Runnable {
    private final Pieces events;
    private final Runnable release;
    private volatile CompletableFuture<Optional<byte[]>> awaited = new CompletableFuture<>();
    private volatile boolean hasEnded;

    CountedStream(ClientConnection connection, Pieces events) {
      this.events = events;
      this.release = hold(connection, this);
    }

    @Override
    public CompletionStage<Optional<byte[]>> next() {
      awaited = (isStopping || hasEnded ? NONE : events).next().toCompletableFuture().copy();
      if (isStopping || hasEnded) { // Another thread may have ended only the previous wait.
        run();
      }
      return awaited;
    }

    @Override
    public void run() {
      hasEnded = true;
      awaited.complete(Optional.empty());
    }

    @Override
    public void close() {
      release.run();
      events.close();
    }
  }
}
