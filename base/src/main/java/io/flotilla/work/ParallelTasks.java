package io.flotilla.work;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Runs a few tasks at once, for one thread that starts them. A task's failure is thrown in that thread. */
public final class ParallelTasks implements AutoCloseable {
  /** Work without a result. */
  public interface Task {
    void run() throws IOException, InterruptedException;
  }

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final CompletionService<Void> ended = new ExecutorCompletionService<>(threads);
  private final int limit;
  private int running;

  public ParallelTasks(int limit) {
    this.limit = limit;
  }

  /** Returns once there is room for another task. With a limit of 1, the calling thread runs the task. */
  public void start(Task task) throws IOException, InterruptedException {
    if (limit == 1) {
      task.run();
      return;
    }
    var _ = ended.submit(() -> {
      task.run();
      return null;
    });
    running++;
    awaitAtMost(limit - 1);
  }

  public void awaitAll() throws IOException, InterruptedException {
    awaitAtMost(0);
  }

  /** Interrupts the remaining tasks, and waits until they have cleaned up. */
  @Override
  public void close() {
    threads.shutdownNow();
    threads.close();
  }

  private void awaitAtMost(int remaining) throws IOException, InterruptedException {
    for (; running > remaining; running--) {
      resultOf(ended.take());
    }
  }

  /** Lets Ctrl-C end a command that waits for a pipe. An interrupt does not end such a wait, so another thread waits. */
  public static <T> T interruptibly(Callable<T> work) throws IOException, InterruptedException {
    FutureTask<T> task = new FutureTask<>(work);
    Thread.ofPlatform().name("pipe").daemon().start(task);
    return resultOf(task);
  }

  public static <T> Future<T> inBackground(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    Thread.startVirtualThread(task);
    return task;
  }

  /** Waits for the task, and throws its failure. */
  public static <T> T resultOf(Future<T> task) throws IOException, InterruptedException {
    try {
      return task.get();
    } catch (ExecutionException failed) {
      switch (failed.getCause()) {
        case IOException cause -> throw cause;
        case RuntimeException cause -> throw cause;
        default -> throw new IllegalStateException(failed);
      }
    }
  }
}
