package io.flotilla.kv.call;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** An application's calls in progress. A stopped actor system never replies, so this class ends them. Thread-safe. */
public final class OpenCalls {
  private static final long LOOK_AGAIN_NANOS = Duration.ofMillis(1).toNanos();

  private final Executor callbacks;
  private final Set<Call<?>> open = ConcurrentHashMap.newKeySet();
  private volatile boolean isClosed;

  /** Results complete on the threads of their replies. */
  public OpenCalls() {
    this(Runnable::run);
  }

  /** Results complete on this executor, unless they are known at once. */
  public OpenCalls(Executor callbacks) {
    this.callbacks = callbacks;
  }

  /** The result of a call that a closed client has not sent. */
  public static <T> CompletableFuture<T> refusal() {
    return CompletableFuture.failedFuture(new IllegalStateException("the client is closed"));
  }

  /**
   * Makes the call, unless the system has stopped.
   *
   * @param notSent the result if the system has stopped already
   * @param cutOff the result if it stops during the call
   */
  public <T> CompletableFuture<T> make(Supplier<CompletionStage<T>> request, Supplier<CompletableFuture<T>> notSent, T cutOff) {
    Call<T> call = new Call<>(cutOff);
    open.add(call);
    if (isClosed) {
      open.remove(call);
      return notSent.get();
    }
    try {
      CompletableFuture<T> reply = request.get().toCompletableFuture();
      Executor executor = reply.isDone() ? Runnable::run : callbacks;
      var _ = reply.whenComplete((value, failure) -> call.end(value, failure, executor));
      return call.result;
    } catch (RuntimeException refused) {
      open.remove(call);
      throw refused;
    }
  }

  /** Returns once all results are complete. It polls, because a {@code join} could wait for a callback, or run one. */
  public void close() {
    isClosed = true;
    List<Call<?>> calls = List.copyOf(open);
    calls.forEach(Call::cutOff);
    for (Call<?> call : calls) {
      while (!call.result.isDone()) {
        LockSupport.parkNanos(LOOK_AGAIN_NANOS);
      }
    }
  }

  private final class Call<T> {
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private final AtomicBoolean hasEnded = new AtomicBoolean();
    private final T cutOff;

    Call(T cutOff) {
      this.cutOff = cutOff;
    }

    void cutOff() {
      end(cutOff, null, callbacks);
    }

    void end(T value, Throwable failure, Executor executor) {
      if (!hasEnded.getAndSet(true)) {
        executor.execute(() -> {
          var _ = failure == null ? result.complete(value) : result.completeExceptionally(failure);
          open.remove(this);
        });
      }
    }
  }
}
