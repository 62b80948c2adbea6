package io.flotilla.files.node;

import io.flotilla.files.namespace.StoreException;
import io.flotilla.files.platform.Threads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** A fair semaphore that waits through {@link Threads}. Thread-safe. */
public final class Permits {

  private record Waiter(long count, CompletableFuture<Void> granted) {}

  private final String what;
  private final long total;
  private final Threads threads;
  private final Duration limit;
  private final Queue<Waiter> waiters = new ArrayDeque<>();
  private long free;

  /** {@code what} completes the words "overloaded: too many". */
  public Permits(String what, long total, Threads threads, Duration limit) {
    this.what = what;
    this.total = total;
    this.threads = threads;
    this.limit = limit;
    this.free = total;
  }

  /** Throws a {@link StoreException} at the time limit. */
  public void acquire(long count) {
    Waiter waiter = enqueue(count);
    boolean isGranted = false;
    try {
      isGranted = waiter.granted.isDone() || threads.await(waiter.granted, limit);
    } finally {
      if (!isGranted) {
        giveUp(waiter);
      }
    }
    if (!isGranted) {
      throw StoreException.overloaded("overloaded: too many " + what);
    }
  }

  private synchronized Waiter enqueue(long count) {
    Waiter waiter = new Waiter(count, new CompletableFuture<>());
    waiters.add(waiter);
    release(0);
    return waiter;
  }

  private synchronized void giveUp(Waiter waiter) {
    release(waiters.remove(waiter) ? 0 : waiter.count);
  }

  /** For what only makes a request faster. It leaves half of the permits to those that cannot do without. */
  public synchronized boolean acquireSpare(long count) {
    boolean isSpare = free - count >= total / 2;
    free -= isSpare ? count : 0;
    return isSpare;
  }

  public synchronized void release(long count) {
    free += count;
    while (!waiters.isEmpty() && waiters.peek().count <= free) {
      Waiter next = waiters.remove();
      free -= next.count;
      next.granted.complete(null);
    }
  }
}
