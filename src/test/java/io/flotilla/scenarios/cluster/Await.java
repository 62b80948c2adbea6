package io.flotilla.scenarios.cluster;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Waits for conditions by polling. */
public final class Await {
  /** Much longer than any condition needs, even on a busy machine. */
  public static final Duration LIMIT = Duration.ofMinutes(3);
  private static final Duration BETWEEN_QUESTIONS = Duration.ofMillis(50);

  private Await() {}

  /** Waits until the condition holds. An exception counts as "not yet". */
  public static void until(String what, Callable<Boolean> holds) {
    value(what, () -> holds.call() ? Optional.of(true) : Optional.empty());
  }

  /** Waits until there is a value, and returns it. An exception counts as "not yet". */
  public static <T> T value(String what, Callable<Optional<T>> question) {
    long deadline = System.nanoTime() + LIMIT.toNanos();
    Exception last = null;
    while (System.nanoTime() - deadline < 0) {
      try {
        Optional<T> answer = question.call();
        if (answer.isPresent()) {
          return answer.get();
        }
        last = null;
      } catch (Exception e) {
        last = e;
      }
      LockSupport.parkNanos(BETWEEN_QUESTIONS.toNanos());
    }
    throw new AssertionError("not within %d s: %s".formatted(LIMIT.toSeconds(), what), last);
  }

  /** Lets time pass. Use this only if the duration itself matters, such as how long a process is paused. Never use it to wait for an event. */
  public static void pass(Duration time) {
    long deadline = System.nanoTime() + time.toNanos();
    for (long left = time.toNanos(); left > 0; left = deadline - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }
}
