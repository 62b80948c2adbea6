package io.flotilla.http;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Limits the requests that wait for changes: streams, long polls and waits for locks. Ends them when the node stops. Thread-safe. */
public final class Watchers {
  /** A stream never starts if its connection is closed first. After this time, it no longer counts. */
  private static final int START_LIMIT_SECONDS = 10;

  private final int max;
  private final Semaphore free;
  private final SharedKillSwitch streams = KillSwitches.shared("watchers");
  private final Set<Runnable> enders = ConcurrentHashMap.newKeySet();
  private volatile boolean isStopping;

  public Watchers(int max) {
    this.max = max;
    this.free = new Semaphore(max);
  }

  public int count() {
    return max - free.availablePermits();
  }

  /** Refuses the request (503) if the limit is reached. */
  public void checkRoom() {
    if (free.availablePermits() == 0) {
      throw overloaded();
    }
  }

  private RefusedException overloaded() {
    return Problem.unavailable("overloaded: the limit of %d watchers is reached".formatted(max), 1).refused();
  }

  /** Waits for a result. Returns {@code otherwise} at once if the limit is reached, or when the node stops. */
  public <T> CompletionStage<T> await(Supplier<CompletionStage<T>> wait, T otherwise) {
    if (isStopping || !free.tryAcquire()) {
      return CompletableFuture.completedFuture(otherwise);
    }
    CompletableFuture<T> result = wait.get().toCompletableFuture().copy();
    Runnable ender = () -> result.complete(otherwise);
    enders.add(ender);
    return result.whenComplete((_, _) -> {
      enders.remove(ender);
      free.release();
    });
  }

  /** Counts a stream from now until it ends. Refuses the request (503) if the limit is reached. */
  public Source<ByteString, ?> stream(Source<ByteString, NotUsed> events) {
    if (!free.tryAcquire()) {
      throw overloaded();
    }
    CompletableFuture<Void> started = new CompletableFuture<>();
    started.orTimeout(START_LIMIT_SECONDS, TimeUnit.SECONDS).exceptionally(_ -> {
      free.release();
      return null;
    });
    return Source.fromMaterializer((_, _) -> !started.complete(null) ? Source.<ByteString>empty() : events.via(streams.<ByteString>flow())
        .watchTermination((notUsed, end) -> {
          end.whenComplete((_, _) -> free.release());
          return notUsed;
        }));
  }

  public void stop() {
    isStopping = true;
    streams.shutdown();
    enders.forEach(Runnable::run);
  }
}
