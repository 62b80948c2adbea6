package io.flotilla.client;

import io.flotilla.client.NotAppliedException.Reason;
import io.flotilla.client.internal.Tasks;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Waits for futures, and connects them. */
final class Futures {
  private Futures() {}

  /** Waits for a call that leaves nothing behind if it is cancelled, or for a lock. */
  static <T> T await(CompletableFuture<T> future) {
    CompletableFuture<T> call = UserFuture.unwrap(future);
    if (isInterrupted(call)) {
      NotAppliedException interrupted = new NotAppliedException(Reason.INTERRUPTED, "the thread was interrupted");
      throw call instanceof LockWait<T> wait ? wait.verified(interrupted) : interrupted;
    }
    return resultOf(call);
  }

  static <T> T awaitWrite(CompletableFuture<T> future) {
    CompletableFuture<T> call = UserFuture.unwrap(future);
    if (isInterrupted(call)) {
      throw new OutcomeUnknownException("the write may or may not have been applied: the thread was interrupted", null);
    }
    return resultOf(call);
  }

  /** Waits until the call has ended, or cancels it because the thread is interrupted. */
  private static boolean isInterrupted(CompletableFuture<?> call) {
    try {
      call.get();
      return false;
    } catch (ExecutionException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return call.cancel(false);
    }
  }

  private static <T> T resultOf(CompletableFuture<T> ended) {
    try {
      return ended.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof FlotillaException failure) {
        // The trace of the client's own thread would not show the call that has failed.
        failure.fillInStackTrace();
        throw failure;
      }
      throw e;
    }
  }

  /** Runs the action when the stage has ended. The failure is null or unwrapped. */
  static <T> void whenEnded(CompletionStage<T> stage, BiConsumer<T, Throwable> action) {
    stage.whenComplete((value, failure) -> action.accept(value, Failures.unwrap(failure)));
  }

  /** Whether the stage completes without a failure within the limit. */
  static CompletableFuture<Boolean> succeedsWithin(Duration limit, CompletionStage<?> stage, Tasks tasks) {
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    Tasks.Timer timer = tasks.after(limit.toNanos(), () -> result.complete(false));
    whenEnded(stage, (value, failure) -> {
      timer.cancel();
      result.complete(failure == null);
    });
    return result;
  }

  /** Runs the next step of {@code result} after {@code step}. If one of the two futures fails, the other one ends too. */
  static <T> void continueWith(CompletableFuture<T> step, CompletableFuture<?> result, Consumer<T> next) {
    whenEnded(step, (value, failure) -> {
      if (failure == null) {
        next.accept(value);
      } else {
        result.completeExceptionally(failure);
      }
    });
    whenEnded(result, (value, failure) -> step.cancel(false));
  }
}
