package io.flotilla.terminal;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;

/**
 * Turns Ctrl-C, or a plain {@code kill}, into an interrupt of the working thread. So a command can stop what it started before the process ends.
 */
public final class Interruption {
  private Interruption() {}

  /** Work that can be interrupted. */
  public interface Work<T> {
    T run() throws IOException, InterruptedException;
  }

  /** Runs the work. After a signal, the work is interrupted, and the process ends only when the work has ended. */
  public static <T> T reaching(Work<T> work) throws IOException, InterruptedException {
    Thread worker = Thread.currentThread();
    CountDownLatch done = new CountDownLatch(1);
    Thread onSignal = new Thread(() -> {
      worker.interrupt();
      await(done);
    }, "on-signal");
    Runtime.getRuntime().addShutdownHook(onSignal);
    try {
      return work.run();
    } finally {
      done.countDown();
      forget(onSignal);
    }
  }

  private static void await(CountDownLatch done) {
    try {
      done.await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private static void forget(Thread onSignal) {
    try {
      Runtime.getRuntime().removeShutdownHook(onSignal);
    } catch (IllegalStateException _) {
      // The hook is already running: the process is ending.
    }
  }
}
