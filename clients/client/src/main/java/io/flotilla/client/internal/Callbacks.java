package io.flotilla.client.internal;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;

/**
 * Runs the callbacks of users, which may block. Usually one thread runs them in order, because a thread for each would cost
 * more than its request. While callbacks are overdue, more threads join. Thread-safe.
 */
public final class Callbacks implements Executor {
  private static final long PATIENCE_NANOS = Duration.ofMillis(10).toNanos();
  /** Beyond this, a thread joins only if all are stuck. A hard limit would deadlock callbacks that wait for each other. */
  private static final int MANY_THREADS = 256;
  private static final ThreadLocal<Callbacks> SERVED_BY_THREAD = new ThreadLocal<>();

  private record Queued(Runnable callback, long sinceNanos) {}

  private final Tasks tasks;
  private final Unfinished threads = new Unfinished();
  private final Deque<Queued> queue = new ArrayDeque<>();
  /** Whether a thread will look at the queue again, unless a callback blocks it. */
  private boolean isServed;
  private boolean isCheckScheduled;
  private boolean hasProgressed;

  Callbacks(Tasks tasks) {
    this.tasks = tasks;
  }

  /** Queues the callback, which must not throw. */
  @Override
  public void execute(Runnable callback) {
    synchronized (this) {
      queue.add(new Queued(callback, System.nanoTime()));
      if (!isCheckScheduled) {
        scheduleCheck();
      }
      if (!maybeClaim()) {
        return;
      }
    }
    runCounted(tasks, () -> drain(false));
  }

  /** Gives the callback its own thread, so that it waits for no other. */
  public void executeAlone(Runnable callback) {
    threads.begin();
    runCounted(tasks, callback);
  }

  /** Runs a task that does not block: after the queued callbacks, or at once if there are none. */
  void afterQueued(Runnable task) {
    if (queued() == 0) {
      task.run();
    } else {
      execute(task);
    }
  }

  /** Runs {@code source}, and then passes all callbacks that it has queued to one thread of the executor. */
  void collect(Runnable source, Executor executor) {
    boolean isClaimed = maybeClaim();
    try {
      source.run();
    } finally {
      if (isClaimed && !maybeUnclaim()) {
        runCounted(executor, () -> drain(false));
      }
    }
  }

  synchronized int queued() {
    return queue.size();
  }

  /** Waits until all callbacks have returned, except the one that calls this method. */
  void awaitOthers(Duration limit) {
    boolean isInCallback = equals(SERVED_BY_THREAD.get());
    if (isInCallback) {
      executeAlone(() -> drain(false)); // The queue may be waiting for this thread.
    }
    threads.awaitAtMost(isInCallback ? 1 : 0, limit);
  }

  /** If this returns true, the caller must serve the queue. */
  private synchronized boolean maybeClaim() {
    if (isServed) {
      return false;
    }
    isServed = true;
    threads.begin();
    return true;
  }

  private synchronized boolean maybeUnclaim() {
    if (!queue.isEmpty()) {
      return false;
    }
    isServed = false;
    threads.end();
    return true;
  }

  /** The caller has counted the work in {@code threads}. */
  private void runCounted(Executor executor, Runnable work) {
    executor.execute(() -> {
      SERVED_BY_THREAD.set(this);
      try {
        work.run();
      } finally {
        SERVED_BY_THREAD.remove();
        threads.end();
      }
    });
  }

  private void drain(boolean isNewestFirst) {
    for (Queued next = take(isNewestFirst, false); next != null; next = take(isNewestFirst, true)) {
      next.callback().run();
      Thread.interrupted(); // The callback may have set the flag, which would fail the calls in later callbacks.
    }
  }

  /** Null if the queue is empty. */
  private synchronized Queued take(boolean isNewestFirst, boolean hasFinishedOne) {
    hasProgressed |= hasFinishedOne;
    isServed = !queue.isEmpty();
    return isNewestFirst ? queue.pollLast() : queue.pollFirst();
  }

  private void scheduleCheck() {
    isCheckScheduled = true;
    tasks.after(PATIENCE_NANOS, () -> {
      if (checkNeedsThread()) {
        threads.begin();
        // Blocked callbacks often wait for the newest results. In order, each callback before those would block a thread too.
        runCounted(Runnable::run, () -> drain(true));
      }
    });
  }

  private synchronized boolean checkNeedsThread() {
    if (queue.isEmpty()) {
      isCheckScheduled = false;
      return false;
    }
    scheduleCheck();
    boolean mayGrow = threads.count() < MANY_THREADS || !hasProgressed;
    hasProgressed = false;
    return mayGrow && System.nanoTime() - queue.getFirst().sinceNanos() >= PATIENCE_NANOS;
  }
}
