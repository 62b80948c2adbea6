package io.flotilla.client.internal;

import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The client's threads. Their number has no limit, so a user's callback that blocks cannot stop the renewal of a lease.
 * They are not virtual, because callbacks that compute could then occupy all carriers. They are daemons, and end when they are idle. Thread-safe.
 */
public final class Tasks implements Executor {
  /** A task that has not started yet. */
  public interface Timer {
    Timer NONE = () -> {};

    void cancel();
  }

  private static final long IDLE_SECONDS = 30;
  private static final long IDLE_MILLIS_AFTER_CLOSE = 10;

  private final ThreadPoolExecutor workers = new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS,
      new SynchronousQueue<>(), daemons("flotilla-client"));
  private final ScheduledThreadPoolExecutor timers = new ScheduledThreadPoolExecutor(1, daemons("flotilla-client-timer"));
  private final Callbacks callbacks = new Callbacks(this);

  Tasks() {
    timers.setRemoveOnCancelPolicy(true);
    timers.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
    timers.allowCoreThreadTimeOut(true);
  }

  private static ThreadFactory daemons(String name) {
    return Thread.ofPlatform().name(name).daemon().factory();
  }

  @Override
  public void execute(Runnable task) {
    workers.execute(task);
  }

  public Callbacks callbacks() {
    return callbacks;
  }

  /** Runs the task later. */
  public Timer after(long delayNanos, Runnable task) {
    Future<?> scheduled = timers.schedule(() -> workers.execute(task), delayNanos, TimeUnit.NANOSECONDS);
    return () -> scheduled.cancel(false);
  }

  /** Lets idle threads end. Tasks still run, because a closed client still releases locks and reports results. */
  void close() {
    timers.setKeepAliveTime(IDLE_MILLIS_AFTER_CLOSE, TimeUnit.MILLISECONDS);
    workers.setKeepAliveTime(IDLE_MILLIS_AFTER_CLOSE, TimeUnit.MILLISECONDS);
  }
}
