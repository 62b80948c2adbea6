package io.flotilla.raft.actor;

import io.flotilla.raft.Health;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A disk or a state machine that a {@link Watchdog} watches. It is stalled while its oldest unfinished operation is
 * older than {@code flotilla.raft.stall-timeout}. It is slow from a fifth of that, and for one timeout afterwards.
 * Thread-safe.
 */
public final class WatchedPart {
  public enum Kind { DISK, FILES, STATE_MACHINE }

  /** One write, read or command. */
  public final class Operation implements AutoCloseable {
    private volatile long sinceNanos = clock.getAsLong();

    private Operation() {}

    /** A long operation has finished one of its steps, so its age counts from now. */
    public void onProgress() {
      sinceNanos = clock.getAsLong();
    }

    long ageNanos() {
      return clock.getAsLong() - sinceNanos;
    }

    boolean isHalfwayToStall() {
      return ageNanos() > stallNanos / 2;
    }

    /** The operation has ended, with or without success. */
    @Override
    public void close() {
      unfinished.remove(this);
    }
  }

  private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);
  private static final int SLOW_PER_STALL = 5;

  private final Kind kind;
  private final String name;
  private final Optional<String> groupId;
  private final long stallNanos;
  private final LongSupplier clock;
  private final Consumer<WatchedPart> onClose;
  private final Set<Operation> unfinished = ConcurrentHashMap.newKeySet();
  private volatile Health health = Health.PROMPT;
  private volatile Optional<Long> stalledNanos = Optional.empty();
  private volatile Optional<Supplier<CompletionStage<?>>> probe = Optional.empty();
  /** The age of the oldest operation while the part is stalled, and otherwise 0. */
  private volatile long waitedNanos;
  // Only the watchdog's tick uses these.
  private CompletableFuture<?> latestProbe = CompletableFuture.completedFuture(null);
  private long probedNanos;
  private long slowUntilNanos;

  WatchedPart(Kind kind, String name, Optional<String> groupId, Duration stallTimeout, LongSupplier clock,
      Consumer<WatchedPart> onClose) {
    this.kind = kind;
    this.name = name;
    this.groupId = groupId;
    this.stallNanos = stallTimeout.toNanos();
    this.clock = clock;
    this.onClose = onClose;
  }

  public Kind kind() {
    return kind;
  }

  public String name() {
    return name;
  }

  /** Empty for a disk. */
  public Optional<String> groupId() {
    return groupId;
  }

  /** As of the watchdog's latest tick. */
  public Health health() {
    return health;
  }

  /** The time since the last tick at which the part was stalled. Empty if it never was. */
  public Optional<Duration> sinceStall() {
    return stalledNanos.map(nanos -> Duration.ofNanos(clock.getAsLong() - nanos));
  }

  boolean isStalledFor(Duration time) {
    return waitedNanos > time.toNanos();
  }

  public Operation begin() {
    Operation operation = new Operation();
    unfinished.add(operation);
    return operation;
  }

  /** Does blocking work as one operation. */
  public <T> T call(Supplier<T> work) {
    try (Operation _ = begin()) {
      return work.get();
    }
  }

  /**
   * Starts this operation twice per stall timeout, but only one at a time. So if the disks of an idle cluster hang
   * together, all are slow before the first is stalled. {@code start} must not block.
   */
  public void probeWith(Supplier<CompletionStage<?>> start) {
    probe = Optional.of(start);
  }

  public void close() {
    onClose.accept(this);
  }

  void judge(String node, long nowNanos) {
    maybeProbe(nowNanos);
    long oldestNanos = unfinished.isEmpty() ? 0 : oldestAge(nowNanos);
    if (oldestNanos > stallNanos / SLOW_PER_STALL) {
      slowUntilNanos = nowNanos + stallNanos;
    }
    boolean isStalled = oldestNanos > stallNanos;
    if (isStalled && health != Health.STALLED) {
      LOG.warn("{}: {} is stalled: an operation has not finished for {} ms", node, name, millis(oldestNanos));
    } else if (!isStalled && health == Health.STALLED) {
      LOG.warn("{}: {} works again, after {} ms", node, name, millis(waitedNanos));
    }
    if (isStalled) {
      stalledNanos = Optional.of(nowNanos);
    }
    waitedNanos = isStalled ? Math.max(waitedNanos, oldestNanos) : 0;
    Health unlessStalled = nowNanos < slowUntilNanos ? Health.SLOW : Health.PROMPT;
    health = isStalled ? Health.STALLED : unlessStalled;
  }

  private void maybeProbe(long nowNanos) {
    if (probe.isPresent() && latestProbe.isDone() && nowNanos - probedNanos >= stallNanos / 2) {
      probedNanos = nowNanos;
      Operation operation = begin();
      latestProbe = probe.get().get().toCompletableFuture().whenComplete((_, _) -> operation.close());
    }
  }

  long oldestAge(long nowNanos) {
    long oldest = 0;
    for (Operation operation : unfinished) {
      oldest = Math.max(oldest, nowNanos - operation.sinceNanos);
    }
    return oldest;
  }

  private static long millis(long nanos) {
    return Duration.ofNanos(nanos).toMillis();
  }
}
