package io.flotilla.scenarios.zookeeper.curator;

import io.flotilla.scenarios.cluster.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Threads that each repeat a step. */
final class Workers implements AutoCloseable {
  /** Leaves processor time to the nodes that are starting. */
  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final int STEPS_OF_PROGRESS = 3;

  private final List<Thread> threads = new ArrayList<>();
  private final CompletableFuture<Void> failure = new CompletableFuture<>();
  private volatile boolean isStopping;

  interface Step {
    /** Returns whether the step has succeeded. An exception fails the test. */
    boolean run() throws Exception;
  }

  record Worker(String name, AtomicLong successes) {}

  Worker start(String name, Step step) {
    Worker worker = new Worker(name, new AtomicLong());
    threads.add(Thread.ofPlatform().name(name).daemon().start(() -> repeat(worker, step)));
    return worker;
  }

  private void repeat(Worker worker, Step step) {
    try {
      while (!isStopping) {
        if (step.run()) {
          worker.successes().incrementAndGet();
        }
        Await.pass(PAUSE);
      }
    } catch (Exception | AssertionError e) {
      failure.completeExceptionally(new AssertionError(worker.name() + " has failed", e));
    }
  }

  /** Waits until each of these workers has completed steps that began after this call. */
  void awaitProgress(Collection<Worker> workers) {
    List<Long> goals = workers.stream().map(worker -> worker.successes().get() + STEPS_OF_PROGRESS).toList();
    int i = 0;
    for (Worker worker : workers) {
      long goal = goals.get(i++);
      Await.until(worker.name() + " makes progress", () -> failure.isDone() || worker.successes().get() >= goal);
    }
    failure.getNow(null);
  }

  /** Lets the steps in progress end. */
  void finish() {
    isStopping = true;
    Await.until("all workers have ended", () -> threads.stream().noneMatch(Thread::isAlive));
    failure.getNow(null);
  }

  @Override
  public void close() {
    isStopping = true;
    threads.forEach(Thread::interrupt);
  }
}
