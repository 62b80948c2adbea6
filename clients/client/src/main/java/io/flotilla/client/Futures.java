package io.flotilla.client;

import io.flotilla.client.NotAppliedException.Reason;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Waits for futures, and connects them. */
final class Futures {
  private Futures() {}

  /** Waits for a call that leaves nothing behind if it is cancelled. */
  static <T> T await(CompletableFuture<T> call) {
    if (isInterrupted(call)) {
      throw new NotAppliedException(Reason.INTERRUPTED, "the thread was interrupted");
    }
    return resultOf(call);
  }

  static <T> T awaitWrite(CompletableFuture<T> call) {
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
