package io.flotilla.pekko;

import io.flotilla.client.Lock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** One tenure of the lock, from its grant to its release or loss. Thread-safe. */
final class Tenure {
  private final Lock lock;
  private Optional<Runnable> onLost;
  private boolean isReleased;

  private Tenure(Lock lock, Optional<Runnable> onLost) {
    this.lock = lock;
    this.onLost = onLost;
  }

  static Tenure of(Lock lock, Optional<Runnable> onLost) {
    Tenure hold = new Tenure(lock, onLost);
    lock.lease().lost().thenRun(() -> hold.listener().ifPresent(Runnable::run));
    return hold;
  }

  private synchronized Optional<Runnable> listener() {
    return isReleased ? Optional.empty() : onLost;
  }

  boolean isHeld() {
    return lock.isHeld();
  }

  /** Whether the lock has ended without a release. */
  synchronized boolean isLost() {
    return !isReleased && !lock.isHeld();
  }

  /** Returns whether the lock is still held. If so, a new listener replaces the old one. */
  synchronized boolean maybeContinue(Optional<Runnable> listener) {
    if (!lock.isHeld()) {
      return false;
    }
    onLost = listener.isPresent() ? listener : onLost;
    return true;
  }

  /** Completes when the store no longer has the lock. It may be repeated. */
  CompletableFuture<Void> release() {
    synchronized (this) {
      isReleased |= lock.isHeld();
    }
    // Unlike the release of the lock, the revocation reports a failure.
    CompletableFuture<Void> revocation = lock.lease().revoke();
    return revocation.thenCombine(lock.release(), (revoked, released) -> null);
  }
}
