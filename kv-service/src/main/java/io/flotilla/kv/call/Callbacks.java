package io.flotilla.kv.call;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Runs an application's callbacks one after another, in a <em>turn</em> that lasts until none is left. If a callback
 * blocks, it keeps its thread, and each waiting one gets a virtual thread. Otherwise a callback that waits for another
 * reply would wait forever. The threads end by themselves. Thread-safe.
 */
public final class Callbacks implements Executor {
  private static final Duration LOOK_INTERVAL = Duration.ofMillis(10);
  private static final long FLUSH_NANOS = Duration.ofMillis(10).toNanos();
  /** A single look could hit a short wait for a lock. */
  private static final int MAX_LOOKS_ASLEEP = 2;
  /** For a thread that computes or reads a socket. Looks are counted, so that a pause of the whole JVM has no effect. */
  private static final int MAX_LOOKS_RUNNING = 50;

  /** Platform threads, because the application's virtual threads could otherwise delay the renewal of leases. */
  private final Executor threads = new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS,
      new SynchronousQueue<>(), Thread.ofPlatform().daemon().name("flotilla-callbacks-", 1).factory());
  private final Runnable flush;
  private final Duration lookInterval;
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private int holds;
  private boolean hasTurn;
  private boolean isWatching;
  /** Null unless a turn has begun to run. */
  private volatile Thread runner;
  /** Both counts start again with each callback. Otherwise a burst of short ones would lose its order. */
  private int looks;
  private int looksAsleep;

  public Callbacks() {
    this(() -> { });
  }

  /** {@code flush} sends the requests that callbacks have made. It runs between callbacks, and after each turn. */
  public Callbacks(Runnable flush) {
    this(flush, LOOK_INTERVAL);
  }

  Callbacks(Runnable flush, Duration lookInterval) {
    this.flush = flush;
    this.lookInterval = lookInterval;
  }

  /** Whether the caller is a callback that a flush will follow. */
  public boolean isInTurn() {
    return Thread.currentThread().equals(runner);
  }

  @Override
  public synchronized void execute(Runnable callback) {
    waiting.add(callback);
    maybeStartTurn();
  }

  /** No turn begins during this work, which must be brief. So all callbacks that it causes share one turn. */
  public <T> T together(Supplier<T> work) {
    changeHolds(1);
    try {
      return work.get();
    } finally {
      changeHolds(-1);
    }
  }

  private synchronized void changeHolds(int change) {
    holds += change;
    maybeStartTurn();
  }

  private void maybeStartTurn() {
    if (hasTurn || holds > 0 || waiting.isEmpty()) {
      return;
    }
    threads.execute(this::runTurn);
    hasTurn = true;
    if (!isWatching) {
      threads.execute(this::watch);
      isWatching = true;
    }
  }

  private void runTurn() {
    long flushedNanos = System.nanoTime();
    for (Runnable callback = beginTurn(); callback != null; callback = next()) {
      callback.run();
      boolean _ = Thread.interrupted(); // An interrupt must not reach the next callback.
      if (System.nanoTime() - flushedNanos >= FLUSH_NANOS) {
        flush.run();
        flushedNanos = System.nanoTime();
      }
    }
    flush.run();
  }

  private synchronized Runnable beginTurn() {
    runner = Thread.currentThread();
    return next();
  }

  /** Null at the end of the caller's turn. */
  private synchronized Runnable next() {
    if (!isInTurn()) {
      return null;
    }
    if (waiting.isEmpty()) {
      endTurn();
      return null;
    }
    looks = 0;
    looksAsleep = 0;
    return waiting.remove();
  }

  private void endTurn() {
    runner = null;
    hasTurn = false;
  }

  private void watch() {
    do {
      LockSupport.parkNanos(lookInterval.toNanos());
      maybeAbandonTurn().forEach(Thread::startVirtualThread);
    } while (keepsWatching());
  }

  /** Takes one look. Returns the work that a blocked turn has left. */
  synchronized List<Runnable> maybeAbandonTurn() {
    if (runner == null) {
      return List.of();
    }
    looks++;
    Thread.State state = runner.getState();
    looksAsleep = state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING ? looksAsleep + 1 : 0;
    if (looksAsleep < MAX_LOOKS_ASLEEP && looks < MAX_LOOKS_RUNNING) {
      return List.of();
    }
    endTurn();
    flush.run();
    List<Runnable> left = List.copyOf(waiting);
    waiting.clear();
    return left;
  }

  private synchronized boolean keepsWatching() {
    isWatching = hasTurn;
    return isWatching;
  }
}
