package io.flotilla.files.platform;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Runs code that waits. Once the node stops, each wait throws a {@link CancellationException}, which ends its thread quietly. */
public interface Threads {

  /** The thread may block on the disk. */
  void start(String name, Runnable work);

  /** Waits until the future is done in any way, or until the limit. Returns whether it is done. */
  boolean await(CompletableFuture<?> future, Duration limit);

  default void sleep(Duration time) {
    var _ = await(new CompletableFuture<>(), time);
  }

  /** A process logs the bug and goes on. A simulation ends its run. */
  void reportBug(String work, RuntimeException bug);

  /** A monotonic clock. */
  long nanos();

  default Duration since(long nanos) {
    return Duration.ofNanos(nanos() - nanos);
  }

  default boolean hasPassed(Duration time, long sinceNanos) {
    return nanos() - sinceNanos >= time.toNanos();
  }

  /** Completes when the started threads have ended. */
  CompletionStage<?> stop();
}
