package io.flotilla.work;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs a start that an interrupt must not cut short. If the creation of an actor system is interrupted, Pekko leaves
 * threads behind, and returns nothing that could stop them. An interrupt also closes a file channel in use.
 */
public final class WholeStart {
  private WholeStart() {}

  /**
   * Runs the start on a thread of its own, which has the caller's context class loader, and waits for it.
   *
   * @param what names the started thing in the exception
   * @param stop undoes the start
   * @throws IllegalStateException if the caller was interrupted. The start is then undone, and the interrupt stays set
   */
  public static <T> T run(String what, Supplier<T> start, Consumer<T> stop) {
    T started = onOwnThread(start);
    if (!Thread.interrupted()) {
      return started;
    }
    try {
      stop.accept(started);
    } finally {
      Thread.currentThread().interrupt();
    }
    throw new IllegalStateException("the start of %s was interrupted".formatted(what));
  }

  private static <T> T onOwnThread(Supplier<T> start) {
    try {
      return CompletableFuture.supplyAsync(start, Thread.ofPlatform().name("flotilla-start")::start).join();
    } catch (CompletionException failed) {
      switch (failed.getCause()) {
        case RuntimeException unchecked -> throw unchecked;
        case Error error -> throw error;
        case Throwable checked -> throw new IllegalStateException(checked); // Pekko throws these without declaring them.
      }
    }
  }
}
