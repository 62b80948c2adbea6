package io.flotilla.http;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Limits the requests that wait for changes: streams, long polls and waits for locks. Ends them when the node stops. Thread-safe. */
public final class Watchers {
  private final Places places;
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

  /** Refuses the request (503) if the limit is reached. */
  public void checkRoom() {
    if (!places.hasRoomForWatcher()) {
      throw overloaded();
    }
  }

  private RefusedException overloaded() {
    return Problem.unavailable("overloaded: the limit of %d watchers is reached".formatted(count()), 1).refused();
  }

  /** Waits for a result. Returns {@code otherwise} at once if the limit is reached, or when the node stops. */
  public <T> CompletionStage<T> await(Supplier<CompletionStage<T>> wait, T otherwise) {
    if (isStopping || !places.tryAddWatcher()) {
      return CompletableFuture.completedFuture(otherwise);
    }
    CompletableFuture<T> result = wait.get().toCompletableFuture().copy();
    Runnable ender = () -> result.complete(otherwise);
    enders.add(ender);
    return result.whenComplete((_, _) -> {
      enders.remove(ender);
      places.removeWatcher();
    });
  }

  /** Counts a stream from now until it is closed. Refuses the request (503) if the limit is reached. */
  public Pieces stream(Pieces events) {
    if (!places.tryAddWatcher()) {
      throw overloaded();
    }
    CountedStream stream = new CountedStream(events);
    enders.add(stream);
    return stream;
  }

  public void stop() {
    isStopping = true;
    enders.forEach(Runnable::run);
  }

  /** Running it ends the wait for the next piece. */
  private final class CountedStream implements Pieces, Runnable {
    private final Pieces events;
    private volatile CompletableFuture<Optional<byte[]>> awaited = new CompletableFuture<>();

    CountedStream(Pieces events) {
      this.events = events;
    }

    @Override
    public CompletionStage<Optional<byte[]>> next() {
      awaited = (isStopping ? NONE : events).next().toCompletableFuture().copy();
      if (isStopping) { // The stop may have ended only the previous wait.
        run();
      }
      return awaited;
    }

    @Override
    public void run() {
      awaited.complete(Optional.empty());
    }

    @Override
    public void close() {
      enders.remove(this);
      places.removeWatcher();
      events.close();
    }
  }
}
