package io.flotilla.work;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Repeats a task on another thread until it is closed. A failed turn is only followed by the next one. */
public final class Heartbeat implements AutoCloseable {
  /** One turn. */
  public interface Beat {
    /** Returns the pause before the next turn. */
    Duration run() throws IOException;
  }

  private final Thread thread;
  private final CountDownLatch closed = new CountDownLatch(1);

  /** {@code pause} comes before the first turn, and after a failed one. */
  public Heartbeat(Duration pause, Beat beat) {
    thread = Thread.ofVirtual().name("heartbeat").start(() -> {
      try {
        Duration next = pause;
        while (!closed.await(next.toMillis(), TimeUnit.MILLISECONDS)) {
          next = attempt(beat).orElse(pause);
        }
      } catch (InterruptedException _) {
        // It is closed.
      }
    });
  }

  private static Optional<Duration> attempt(Beat beat) {
    try {
      return Optional.of(beat.run());
    } catch (IOException | CommandFailedException _) {
      return Optional.empty();
    }
  }

  /** Ends a turn in progress, and waits for that. */
  @Override
  public void close() {
    closed.countDown();
    thread.interrupt();
    try {
      thread.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
