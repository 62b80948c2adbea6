package io.flotilla.spring;

import io.flotilla.client.Lock;
import io.flotilla.spring.ThreadLocks.Hold;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.integration.support.locks.DistributedLock;

/**
 * A reentrant lock that belongs to a thread. Each holding or waiting thread has its own lease, which renews itself. Threads
 * get the lock in the order of their arrival. Thread-safe.
 *
 * <p>Taking the lock throws a {@link CannotAcquireLockException} if the store fails or refuses, or if the thread has lost
 * the lock and not yet unlocked it. A TTL must be from 1 s to 1 day, and has no effect if the thread holds the lock already.
 */
public final class FlotillaLock implements DistributedLock {
  private static final Duration MIN_TTL = Duration.ofSeconds(1);
  private static final Duration MAX_TTL = Duration.ofDays(1);

  private final Acquisitions acquisitions;
  private final ThreadLocks holds;
  private final String name;
  private final Duration defaultTtl;

  FlotillaLock(Acquisitions acquisitions, ThreadLocks holds, String name, Duration defaultTtl) {
    this.acquisitions = acquisitions;
    this.holds = holds;
    this.name = name;
    this.defaultTtl = defaultTtl;
  }

  static Duration checkedTtl(Duration ttl) {
    if (ttl.compareTo(MIN_TTL) < 0 || ttl.compareTo(MAX_TTL) > 0) {
      throw new IllegalArgumentException("ttl " + ttl + ": must be from 1 s to 1 day");
    }
    return ttl;
  }

  @Override
  public void lock() {
    lock(defaultTtl);
  }

  @Override
  public void lock(Duration ttl) {
    checkedTtl(ttl);
    if (!maybeReenter()) {
      holds.set(await(acquisitions.lock(name, ttl)), 1);
    }
  }

  @Override
  public void lockInterruptibly() throws InterruptedException {
    throwIfInterrupted();
    if (!maybeReenter()) {
      holds.set(awaitInterruptibly(acquisitions.lock(name, defaultTtl)), 1);
    }
  }

  @Override
  public boolean tryLock() {
    return maybeReenter() || maybeEnter(await(acquisitions.tryLock(name, defaultTtl, Duration.ZERO)));
  }

  /** The time limits the wait for other holders. If the store does not answer, the client's time limit applies. */
  @Override
  public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
    return tryLock(Duration.ofNanos(unit.toNanos(time)), defaultTtl);
  }

  /** Like {@link #tryLock(long, TimeUnit)}, with another TTL. */
  @Override
  public boolean tryLock(Duration waitTime, Duration ttl) throws InterruptedException {
    checkedTtl(ttl);
    throwIfInterrupted();
    return maybeReenter() || maybeEnter(awaitInterruptibly(acquisitions.tryLock(name, ttl, waitTime)));
  }

  /**
   * The last unlock waits until the store has released the lock, for at most the TTL, even if the thread is interrupted.
   *
   * @throws IllegalMonitorStateException if this thread has not taken the lock
   * @throws ConcurrentModificationException from the last unlock, if the lock was lost. The thread can then take it again
   */
  @Override
  public void unlock() {
    Hold hold = ownHold();
    holds.set(hold.lock(), hold.count() - 1);
    if (hold.count() == 1) {
      boolean wasHeld = hold.lock().isHeld();
      hold.lock().close();
      if (!wasHeld) {
        throw new ConcurrentModificationException(
            "the lock '" + name + "' was lost before its unlock, so another holder may have changed what it protects");
      }
    }
  }

  /** Not supported. */
  @Override
  public Condition newCondition() {
    throw new UnsupportedOperationException("a lock in Flotilla has no conditions");
  }

  /** Whether this thread holds the lock, and its lease cannot have expired yet. It looks only at the local clock. */
  public boolean isHeldByCurrentThread() {
    return holds.of(name).filter(hold -> hold.lock().isHeld()).isPresent();
  }

  /**
   * The fencing token of this thread's hold, which is higher than the tokens of all earlier holders.
   *
   * @throws IllegalMonitorStateException if this thread has not taken the lock
   */
  public long token() {
    return storeLock().token();
  }

  /**
   * This thread's hold as the client's lock, to guard a transaction or to learn of its loss. Do not release it.
   *
   * @throws IllegalMonitorStateException if this thread has not taken the lock
   */
  public Lock storeLock() {
    return ownHold().lock();
  }

  private Hold ownHold() {
    return holds.of(name).orElseThrow(() -> new IllegalMonitorStateException("this thread has not taken the lock '" + name + "'"));
  }

  private boolean maybeReenter() {
    Optional<Hold> own = holds.of(name);
    own.ifPresent(hold -> {
      // After a mere "false", Spring's leader initiator would not unlock, and so could never lead again.
      if (!hold.lock().isHeld()) {
        throw new CannotAcquireLockException("this thread has lost the lock '" + name + "', and must unlock it first");
      }
      holds.set(hold.lock(), hold.count() + 1);
    });
    return own.isPresent();
  }

  private boolean maybeEnter(Optional<Lock> granted) {
    granted.ifPresent(lock -> holds.set(lock, 1));
    return granted.isPresent();
  }

  private static void throwIfInterrupted() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }

  private <T> T awaitInterruptibly(CompletableFuture<T> request) throws InterruptedException {
    try {
      return request.get();
    } catch (ExecutionException e) {
      throw cannotAcquire(e.getCause());
    } catch (InterruptedException e) {
      if (request.cancel(false)) {
        throw e;
      }
      // The result came first. Dropping it could leave a lock that is renewed forever.
      Thread.currentThread().interrupt();
      return await(request);
    }
  }

  private <T> T await(CompletableFuture<T> request) {
    try {
      return request.join();
    } catch (CompletionException e) {
      throw cannotAcquire(e.getCause());
    }
  }

  private CannotAcquireLockException cannotAcquire(Throwable cause) {
    return new CannotAcquireLockException("cannot take the lock '" + name + "': " + cause.getMessage(), cause);
  }

  @Override
  public String toString() {
    return "FlotillaLock[" + name + "]";
  }
}
