package io.flotilla.client;

import io.flotilla.client.internal.Transport;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * The future that a user gets for a call. It keeps the user's callbacks, which may block, off the call's own future.
 *
 * <p>The call's future decides the result, also if the user cancels or completes this one. Otherwise a lock that is granted
 * at the same moment would belong to no caller, and be renewed forever.
 */
final class UserFuture<T> extends CompletableFuture<T> {
  private final CompletableFuture<T> call;
  /** Whether a thread of the user fetches the result itself. */
  private volatile boolean isFetched;

  private UserFuture(CompletableFuture<T> call) {
    this.call = call;
  }

  static <T> CompletableFuture<T> of(Transport transport, CompletableFuture<T> call) {
    if (call.isDone()) {
      return call;
    }
    UserFuture<T> future = new UserFuture<>(call);
    Futures.whenEnded(call, (value, failure) -> {
      if (!future.isFetched) {
        transport.tasks().callbacks().execute(() -> future.settle(value, failure));
      }
    });
    return future;
  }

  /** The call's own future, so that a blocking call waits for no callback. The given future may then never complete. */
  static <T> CompletableFuture<T> unwrap(CompletableFuture<T> future) {
    if (future instanceof UserFuture<T> wrapper) {
      wrapper.isFetched = true;
      return wrapper.call;
    }
    return future;
  }

  @Override
  public boolean cancel(boolean mayInterruptIfRunning) {
    return endCall(() -> call.cancel(mayInterruptIfRunning));
  }

  @Override
  public boolean complete(T value) {
    return endCall(() -> call.complete(value));
  }

  @Override
  public boolean completeExceptionally(Throwable failure) {
    return endCall(() -> call.completeExceptionally(failure));
  }

  private boolean endCall(BooleanSupplier ending) {
    isFetched = true;
    boolean hasEnded = ending.getAsBoolean();
    Futures.whenEnded(call, this::settle);
    return hasEnded;
  }

  private void settle(T value, Throwable failure) {
    if (failure == null) {
      super.complete(value);
    } else {
      super.completeExceptionally(failure);
    }
  }
}
