package io.flotilla.work;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;

/** What the work of a command needs from the program that runs it. The simulation replaces the threads, the clock and chance. */
public interface CommandContext {
  /** Shows a note to the user at once. */
  void say(String line);

  /** {@code step} is a word such as "verifying". {@code total} may be {@link Progress#UNKNOWN}. */
  default Progress progress(String step, Progress.Unit unit, long total) {
    return _ -> { };
  }

  /** Runs at most so many tasks at once. */
  default ParallelTasks tasks(int limit) {
    return new ParallelTasks(limit);
  }

  default <T> Future<T> inBackground(Callable<T> work) {
    return ParallelTasks.inBackground(work);
  }

  default Instant now() {
    return Instant.now();
  }

  /** A number that no other command draws. */
  default long randomLong() {
    return new SecureRandom().nextLong();
  }
}
