package io.flotilla.client;

import io.flotilla.client.internal.Text;
import java.util.concurrent.CompletableFuture;

/** A lock, a permit of a semaphore, or a won election. It is held until it is released or its lease is lost. Thread-safe. */
public final class Lock implements AutoCloseable {
  private final String name;
  private final long token;
  private final Lease lease;
  private final LockRequest request;

  Lock(String name, long token, Lease lease, LockRequest request) {
    this.name = name;
    this.token = token;
    this.lease = lease;
    this.request = request;
  }

  /** The name of the lock. */
  public String name() {
    return name;
  }

  /** Higher than the tokens of all earlier holders. Pass it to other systems, so that they can refuse a former holder. */
  public long token() {
    return token;
  }

  /** The lease that holds the lock. Its {@link Lease#lost} reports the loss of the lock. */
  public Lease lease() {
    return lease;
  }

  /**
   * Whether the lock is not released, and its lease cannot have expired yet. It looks only at the local clock. The process
   * may be suspended right after this call, so guard writes with {@link #check}.
   */
  public boolean isHeld() {
    return request.hasPlace() && lease.isValid();
  }

  /** The check for a batch that must apply only while this lock is held. */
  public Check check() {
    return Check.lock(name, token);
  }

  /**
   * Passes the lock on. A second call does nothing, even if the lease holds the lock again by then. If the client is closed,
   * the release has at most 5 s.
   *
   * @return completes when the store has released the lock, or the lease is lost. It never fails
   */
  public CompletableFuture<Void> release() {
    request.leave();
    return request.left();
  }

  /** Releases the lock, and waits until that is done or the lease is lost. Throws nothing. */
  @Override
  public void close() {
    UserFuture.unwrap(release()).join();
  }

  @Override
  public String toString() {
    return "Lock[" + Text.printable(name) + ", token " + token + "]";
  }
}
