package io.flotilla.port.budget;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Limits what the clients of a port hold together, so that no client can stop the others. Thread-safe.
 *
 * <ol>
 * <li>Each connection has an allowance that other connections cannot take.
 * <li>Beyond that, a share gets room while the budget is below its limit. So the last one may exceed the limit, and a
 *     message of any size can pass.
 * <li>One user gets two thirds of the limit. Strangers share an additional eighth, and nothing else.
 * <li>The last quarter of each of these limits is for small shares.
 * <li>If a share lacks room, or the limit is exceeded, shares whose clients have stalled are closed.
 * </ol>
 *
 * <p>The unit is usually bytes, but a budget can also count things, such as calls.
 */
public final class FairBudget {
  /** A client has stalled if it takes this long to send or read {@link #PROGRESS_BYTES}. */
  public static final Duration STALL = Duration.ofSeconds(2);
  public static final int PROGRESS_BYTES = 64 * 1024;

  private static final int MAX_SMALL_BYTES = 64 * 1024;
  /** In a tiny budget, a small share has at most this fraction of the limit. */
  private static final int SMALL_FRACTION = 16;
  private static final int STRANGERS_FRACTION = 8;

  final Part users;
  final Part strangers;
  final long smallBytes;
  final LongSupplier clock;
  private final long allowanceBytes;
  private final ReentrantLock lock = new ReentrantLock();
  private final List<Runnable> callbacks = new ArrayList<>();
  private long heldBytes;

  /**
   * Creates an empty budget.
   *
   * @param allowanceBytes of each connection. Only the port's limit of connections bounds their sum
   * @param clock in nanoseconds
   */
  public FairBudget(long limitBytes, long allowanceBytes, LongSupplier clock) {
    this.allowanceBytes = allowanceBytes;
    this.clock = clock;
    users = new Part(Math.max(1, limitBytes));
    strangers = new Part(strangerBytes(limitBytes));
    smallBytes = Math.clamp(limitBytes / SMALL_FRACTION, 1, MAX_SMALL_BYTES);
  }

  /** What the strangers get in addition to this limit. */
  public static long strangerBytes(long limitBytes) {
    return Math.max(1, limitBytes / STRANGERS_FRACTION);
  }

  public Account newAccount(User user) {
    return new Account(this, user, allowanceBytes);
  }

  /** Of all shares, with what they have of the allowances. */
  public long heldBytes() {
    return locked(() -> heldBytes);
  }

  /** Ends stalled shares, as far as their room is needed. If shares may wait or overdraw, call this at least once a second. */
  public void endStalled() {
    runLocked(() -> {
      users.endStalled();
      strangers.endStalled();
    });
  }

  void count(long bytes) {
    heldBytes += bytes;
  }

  void afterUnlock(Runnable callback) {
    callbacks.add(callback);
  }

  <T> T locked(Supplier<T> step) {
    lock.lock();
    try {
      return step.get();
    } finally {
      unlock();
    }
  }

  void runLocked(Runnable step) {
    lock.lock();
    try {
      step.run();
    } finally {
      unlock();
    }
  }

  private void unlock() {
    if (callbacks.isEmpty() || lock.getHoldCount() > 1) {
      lock.unlock();
      return;
    }
    List<Runnable> due = List.copyOf(callbacks);
    callbacks.clear();
    lock.unlock();
    due.forEach(Runnable::run);
  }
}
