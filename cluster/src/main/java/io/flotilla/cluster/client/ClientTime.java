package io.flotilla.cluster.client;

import io.flotilla.raft.actor.RaftClock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The clock and the timers of a client. A simulation provides its own.
 *
 * @param inAMillisecond runs tasks after this delay. The actor system's scheduler would round it up to 10 ms
 */
public record ClientTime(ActorSystem<?> system, RaftClock clock, Executor inAMillisecond) {
  /** The pause before a request is repeated. */
  public static final Duration RETRY_PAUSE = Duration.ofMillis(100);

  public ClientTime(ActorSystem<?> system, RaftClock clock) {
    this(system, clock, CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS, Runnable::run));
  }

  public long nanos() {
    return clock.nanos();
  }

  public Duration until(long nanos) {
    return Duration.ofNanos(Math.max(0, nanos - nanos()));
  }

  public CompletionStage<Void> after(Duration delay) {
    CompletableFuture<Void> passed = new CompletableFuture<>();
    system.scheduler().scheduleOnce(delay, () -> passed.complete(null), system.executionContext());
    return passed;
  }

  /** Repeats the attempt with a pause in between, and returns the first result that needs no other. A failure ends it too. */
  public <T> CompletionStage<T> repeat(Supplier<CompletionStage<T>> attempt, Duration pause, Predicate<T> needsAnother) {
    return CompletableFuture.completedFuture(attempt).thenCompose(Supplier::get)
        .thenCompose(first -> repeatFrom(first, _ -> attempt.get(), pause, needsAnother));
  }

  /** The same after a first result. Each attempt gets the result of the one before. */
  public <T> CompletionStage<T> repeatFrom(T first, Function<T, CompletionStage<T>> attempt, Duration pause, Predicate<T> needsAnother) {
    CompletableFuture<T> last = new CompletableFuture<>();
    continueAfter(CompletableFuture.completedFuture(first), result -> after(pause).thenCompose(_ -> attempt.apply(result)), needsAnother, last);
    return last;
  }

  /** A chain of futures would grow with each attempt. */
  private static <T> void continueAfter(CompletionStage<T> latest, Function<T, CompletionStage<T>> next, Predicate<T> needsAnother,
      CompletableFuture<T> last) {
    latest.thenAccept(result -> {
      if (needsAnother.test(result)) {
        continueAfter(next.apply(result), next, needsAnother, last);
      } else {
        last.complete(result);
      }
    }).handle((_, failure) -> failure != null && last.completeExceptionally(failure));
  }
}
