package io.flotilla.port;

import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a port's tasks on the loops of their connections, a few in each turn. One event may have to be written to ten thousand
 * sockets. In the loop's own queue, these writes would delay Raft's heartbeats long enough for an election. Thread-safe.
 */
public final class PacedTasks {
  static final int TASKS_PER_TURN = 128;

  private static final Logger LOG = LoggerFactory.getLogger(PacedTasks.class);

  private final Map<ScheduledExecutorService, Executor> byLoop = new ConcurrentHashMap<>();

  /** The result runs tasks in order, and never inside the caller. It rejects them once the loop has stopped. */
  public Executor on(ScheduledExecutorService loop) {
    return byLoop.computeIfAbsent(loop, OfLoop::new);
  }

  /** Runs the task after the loop has looked at its sockets and timers. A task from {@code execute} could run before that. */
  public static void inNextTurn(ScheduledExecutorService loop, Runnable task) {
    var _ = loop.schedule(task, 0, TimeUnit.NANOSECONDS);
  }

  private static final class OfLoop implements Executor {
    private final ScheduledExecutorService loop;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    /** Whether the loop will call {@link #runSome}, or is inside it. */
    private final AtomicBoolean isDue = new AtomicBoolean();

    OfLoop(ScheduledExecutorService loop) {
      this.loop = loop;
    }

    @Override
    public void execute(Runnable task) {
      if (loop.isShutdown()) {
        throw new RejectedExecutionException("the loop has stopped");
      }
      tasks.add(task);
      if (isDue.compareAndSet(false, true)) {
        loop.execute(this::runSome);
      }
    }

    private void runSome() {
      int count = 0;
      while (count < TASKS_PER_TURN && !tasks.isEmpty()) {
        run(tasks.remove());
        count++;
      }
      isDue.set(false);
      if (!tasks.isEmpty() && isDue.compareAndSet(false, true)) {
        inNextTurn(loop, this::runSome);
      }
    }

    private static void run(Runnable task) {
      try {
        task.run();
      } catch (RuntimeException | Error bug) { // Otherwise no later task of the port would run.
        LOG.error("A task of a connection failed", bug);
      }
    }
  }
}
