package io.flotilla.port.loop;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * The actors' tasks that wait for one thread of Netty. They have a queue of their own, for two reasons. Netty would run
 * tasks for up to a second before it reads its sockets again. And it could not hand them to another thread. Thread-safe.
 */
final class Loop {
  /** Tasks that arrive later than this after the start of a turn wait until the sockets have been read. */
  private static final long TURN_NANOS = Duration.ofMillis(1).toNanos();

  private record Waiting(Runnable task, long sinceNanos) {}

  private final EventLoop thread;
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  /** Whether a turn is running, or waits in Netty's queue. */
  private boolean hasTurn;
  /** While the thread is late, this executor gets all tasks. */
  private volatile Optional<Executor> spare = Optional.empty();
  private long heldSinceNanos;

  Loop(EventLoop thread) {
    this.thread = thread;
  }

  boolean runsOn(EventLoop other) {
    return thread.equals(other);
  }

  boolean isCurrent() {
    return thread.inEventLoop();
  }

  boolean isHeld() {
    return spare.isPresent();
  }

  void execute(Runnable task) {
    if (maybeBeginTurn(task)) {
      try {
        thread.execute(this::runTurn);
      } catch (RejectedExecutionException _) {
        // The loops close after the actor system, so the task is that of a stopped actor.
      }
    }
  }

  /** Accepts the task, and returns whether the caller must start a turn for it. */
  private synchronized boolean maybeBeginTurn(Runnable task) {
    if (isHeld()) {
      spare.orElseThrow().execute(task);
      return false;
    }
    waiting.add(new Waiting(task, System.nanoTime()));
    boolean isFirst = !hasTurn;
    hasTurn = true;
    return isFirst;
  }

  private void runTurn() {
    long endNanos = System.nanoTime() + TURN_NANOS;
    for (Runnable task = next(endNanos); task != null; task = next(endNanos)) {
      task.run();
    }
  }

  /** Null at the end of the turn. */
  private synchronized Runnable next(long endNanos) {
    if (isHeld()) {
      spare = Optional.empty();
    }
    if (waiting.isEmpty()) {
      hasTurn = false;
      return null;
    }
    if (waiting.getFirst().sinceNanos - endNanos > 0) {
      // Netty looks at its scheduled tasks only after it has read the sockets.
      var _ = thread.schedule(this::runTurn, 0, TimeUnit.NANOSECONDS);
      return null;
    }
    return waiting.removeFirst().task;
  }

  /** How late the thread is: the time for which the oldest task has waited, or would have if it had stayed. */
  synchronized long lagNanos() {
    if (isHeld()) {
      return System.nanoTime() - heldSinceNanos;
    }
    return waiting.isEmpty() ? 0 : System.nanoTime() - waiting.getFirst().sinceNanos;
  }

  /** Passes the waiting tasks to the executor, and also all new ones, until the thread asks for its next task. */
  synchronized void divertTo(Executor other) {
    if (!waiting.isEmpty()) {
      heldSinceNanos = waiting.getFirst().sinceNanos;
      spare = Optional.of(other);
      waiting.forEach(each -> other.execute(each.task));
      waiting.clear();
    }
  }

  StackTraceElement[] stack() {
    return ((SingleThreadEventExecutor) thread).threadProperties().stackTrace();
  }
}
