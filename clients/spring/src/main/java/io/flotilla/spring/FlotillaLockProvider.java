package io.flotilla.spring;

import io.flotilla.client.ConditionFailedException;
import io.flotilla.client.Entry;
import io.flotilla.client.Flotilla;
import io.flotilla.client.FlotillaException;
import io.flotilla.client.Operation;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import net.javacrumbs.shedlock.support.Utils;

/**
 * ShedLock's provider on the keys of Flotilla. It needs no Spring, and does not close the client. Thread-safe.
 *
 * <p>Each lock is a key with the lock's end and its holder's host, and is changed only by compare-and-set. The times
 * come from the applications' clocks, which ShedLock assumes to be synchronized. Leases would not fit its contract: they
 * last from a second to a day, and may end late, which would skip the next run.
 */
public final class FlotillaLockProvider implements ExtensibleLockProvider, AutoCloseable {
  /** It has a fixed length, because a full quota lets only a value pass that is no longer than the current one. */
  private static final DateTimeFormatter END = new DateTimeFormatterBuilder().appendInstant(9).toFormatter(Locale.ROOT);

  private final Flotilla store;
  private final String prefix;
  private final OpenLocks open = new OpenLocks();

  /** The key of a lock is this prefix and its name. */
  public FlotillaLockProvider(Flotilla store, String prefix) {
    this.store = Objects.requireNonNull(store);
    this.prefix = Objects.requireNonNull(prefix);
  }

  /**
   * Takes the lock, unless it was held at some moment of this call, or the provider is closed.
   *
   * @throws LockException if the store fails or refuses the request, or answers after {@code lockAtMostFor}
   */
  @Override
  public Optional<SimpleLock> lock(LockConfiguration wanted) {
    if (!open.maybeBegin()) {
      return Optional.empty();
    }
    Optional<SimpleLock> lock = Optional.empty();
    try {
      lock = takeIfFree(wanted);
      return lock;
    } finally {
      if (lock.isEmpty()) {
        open.end();
      }
    }
  }

  /**
   * Grants no more locks, and waits at most 5 s until the running tasks have unlocked. Spring calls it before it closes the
   * client. Otherwise all copies would skip such a task until its {@code lockAtMostFor}. A lock that is not unlocked in time
   * is left to expire, because its task may still be working.
   */
  @Override
  public void close() {
    open.close();
  }

  private Optional<SimpleLock> takeIfFree(LockConfiguration wanted) {
    // Read first. Otherwise a request that a failover delays could repeat a task that another copy has run meanwhile.
    Instant start = ClockProvider.now();
    Optional<Entry> current = read(wanted);
    if (current.isEmpty()) {
      return take(wanted, Operation::ifAbsent);
    }
    if (endOf(current.get()).isAfter(start)) {
      return Optional.empty();
    }
    return take(wanted, put -> put.ifRevision(current.get().revision()));
  }

  private Optional<SimpleLock> take(LockConfiguration wanted, UnaryOperator<Operation> condition) {
    Optional<Long> revision = write(condition.apply(put(wanted, wanted.getLockAtMostUntil())));
    if (revision.isPresent() && hasExpired(wanted)) {
      throw new LockException("lock '%s': lockAtMostFor = %s had passed when the store answered"
          .formatted(wanted.getName(), wanted.getLockAtMostFor()));
    }
    return revision.map(written -> new Held(wanted, written));
  }

  private final class Held extends AbstractSimpleLock {
    private final long revision;

    Held(LockConfiguration configuration, long revision) {
      super(configuration);
      this.revision = revision;
    }

    @Override
    protected void doUnlock() {
      // A task that was interrupted must still unlock.
      boolean wasInterrupted = Thread.interrupted();
      try {
        write(put(lockConfiguration, lockConfiguration.getUnlockTime()).ifRevision(revision));
      } finally {
        open.end();
        if (wasInterrupted) {
          Thread.currentThread().interrupt();
        }
      }
    }

    @Override
    protected Optional<SimpleLock> doExtend(LockConfiguration extended) {
      Optional<SimpleLock> next = hasExpired(lockConfiguration) ? Optional.empty() : take(extended, put -> put.ifRevision(revision));
      if (next.isEmpty()) { // ShedLock does not unlock it then.
        open.end();
      }
      return next;
    }
  }

  private static boolean hasExpired(LockConfiguration lock) {
    return !lock.getLockAtMostUntil().isAfter(ClockProvider.now());
  }

  private Operation put(LockConfiguration lock, Instant end) {
    return Operation.put(prefix + lock.getName(), END.format(end) + " " + Utils.getHostname());
  }

  private static Instant endOf(Entry lock) {
    try {
      return Instant.parse(lock.text().split(" ", 2)[0]);
    } catch (DateTimeParseException e) { // Not passed on, because its message has the value.
      throw new LockException("the key '" + lock.key() + "' holds other data than a lock; choose another prefix");
    }
  }

  private Optional<Entry> read(LockConfiguration lock) {
    try {
      return store.get(prefix + lock.getName());
    } catch (FlotillaException e) {
      throw new LockException(e.getMessage(), e);
    }
  }

  /** Returns the new revision, or nothing if another copy has taken the lock. */
  private Optional<Long> write(Operation put) {
    try {
      return Optional.of(store.execute(put).revision());
    } catch (ConditionFailedException e) {
      return Optional.empty();
    } catch (FlotillaException e) {
      throw new LockException(e.getMessage(), e);
    }
  }
}
