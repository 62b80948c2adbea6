package io.flotilla.cluster.client;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.AbstractSchedulerBase;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.event.LoggingAdapter;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/** Like Pekko's {@code ManualTime}, but without its sleep of 100 ms before each step. So a test can take thousands. */
public final class SteppedScheduler extends AbstractSchedulerBase {
  static final Config CONFIG =
      ConfigFactory.parseMap(Map.of("pekko.scheduler.implementation", SteppedScheduler.class.getName()));

  /** With an interval of 0, the task runs once. */
  private record Task(long dueNanos, long intervalNanos, Runnable work, AtomicBoolean cancelled) implements Cancellable {
    @Override
    public boolean cancel() {
      return !cancelled.getAndSet(true);
    }

    @Override
    public boolean isCancelled() {
      return cancelled.get();
    }
  }

  private final Queue<Task> tasks = new PriorityQueue<>(Comparator.comparingLong(Task::dueNanos));
  private long nowNanos;

  /** Called by Pekko. */
  public SteppedScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {}

  /** Runs the tasks that become due. The caller must first wait until its actors have set their timers. */
  synchronized void timePasses(Duration step) {
    long endNanos = nowNanos + step.toNanos();
    while (!tasks.isEmpty() && tasks.element().dueNanos <= endNanos) {
      Task task = tasks.remove();
      nowNanos = task.dueNanos;
      if (!task.isCancelled()) {
        task.work.run();
        if (task.intervalNanos > 0) {
          tasks.add(new Task(nowNanos + task.intervalNanos, task.intervalNanos, task.work, task.cancelled));
        }
      }
    }
    nowNanos = endNanos;
  }

  @Override
  @SuppressWarnings("deprecation") // Each scheduler must implement it.
  public Cancellable schedule(FiniteDuration delay, FiniteDuration interval, Runnable work, ExecutionContext unused) {
    return add(delay.toNanos(), interval.toNanos(), work);
  }

  @Override
  public Cancellable scheduleOnce(FiniteDuration delay, Runnable work, ExecutionContext unused) {
    return add(delay.toNanos(), 0, work);
  }

  @Override
  public double maxFrequency() {
    return 1000;
  }

  private synchronized Task add(long delayNanos, long intervalNanos, Runnable work) {
    Task task = new Task(nowNanos + delayNanos, intervalNanos, work, new AtomicBoolean());
    tasks.add(task);
    return task;
  }
}
