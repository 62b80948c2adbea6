package io.flotilla.kv.coordination;

import io.flotilla.kv.Check;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A lock, a permit of a semaphore, or a won election. It is held until it is released or its lease ends. Thread-safe. */
public final class HeldLock implements AutoCloseable {
  private final Key name;
  private final Lease lease;
  private final long token;
  private Optional<CompletionStage<KvReply>> released = Optional.empty();

  HeldLock(Key name, Lease lease, long token) {
    this.name = name;
    this.lease = lease;
    this.token = token;
  }

  /** Higher than the tokens of all earlier holders. Pass it to other systems, so that they can refuse a holder that has slept. */
  public long token() {
    return token;
  }

  /** The check for a batch that must be applied only while this lock is held. */
  public Check check() {
    return new Check.LockHeld(name, token);
  }

  /** Passes the lock on. A second call does nothing, even if the lease holds the lock again by then. */
  public synchronized CompletableFuture<KvReply> release() {
    released = released.or(() -> Optional.of(lease.write(new KvRequest.Leave(name, lease.id()))));
    return released.orElseThrow().toCompletableFuture().copy();
  }

  /** Releases the lock, and blocks until that is done. */
  @Override
  public void close() {
    release().join();
  }
}
