package io.flotilla.spring;

import io.flotilla.client.Flotilla;
import java.time.Duration;
import java.util.Objects;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * Spring Integration's {@link LockRegistry} on the locks of Flotilla. It remembers only the locks that are held, so any
 * number of names may be used. It does not close the client. Thread-safe.
 *
 * <pre>{@code
 * FlotillaLockRegistry locks = new FlotillaLockRegistry(store, "shop/locks/");
 * locks.executeLocked("invoices", () -> sendInvoices());
 * }</pre>
 */
public final class FlotillaLockRegistry implements LockRegistry<FlotillaLock>, DisposableBean {
  static final Duration DEFAULT_TTL = Duration.ofSeconds(30);

  private final Acquisitions acquisitions;
  private final String prefix;
  private final Duration ttl;
  private final ThreadLocks holds = new ThreadLocks();

  /** A registry whose locks have a TTL of 30 s. */
  public FlotillaLockRegistry(Flotilla store, String prefix) {
    this(store, prefix, DEFAULT_TTL);
  }

  /**
   * A registry whose locks have this TTL.
   *
   * @param prefix the name of a lock in the store is this prefix and its key
   * @param ttl if this program dies, the next one gets the lock after this time: from 1 s to 1 day
   */
  public FlotillaLockRegistry(Flotilla store, String prefix, Duration ttl) {
    this.acquisitions = new Acquisitions(store.async());
    this.prefix = Objects.requireNonNull(prefix);
    this.ttl = FlotillaLock.checkedTtl(ttl);
  }

  /**
   * Returns the lock without taking it. All objects that this registry returns for a key are the same lock.
   *
   * @throws IllegalArgumentException if the key is not a {@link String}
   */
  @Override
  public FlotillaLock obtain(Object lockKey) {
    if (Objects.requireNonNull(lockKey) instanceof String key) {
      return new FlotillaLock(acquisitions, holds, prefix + key, ttl);
    }
    throw new IllegalArgumentException("the key of a lock must be a String, not a " + lockKey.getClass().getName());
  }

  /**
   * Fails the threads that wait for a lock or ask for one later, and waits at most 5 s until the holders have unlocked.
   * Spring calls it before it closes the client. Its leader initiator only interrupts the leader's thread, so the JVM could
   * otherwise exit before that thread's unlock.
   */
  @Override
  public void destroy() {
    acquisitions.close();
  }
}
