package io.flotilla.pekko;

import io.flotilla.client.Flotilla;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.coordination.lease.LeaseException;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.LeaseTimeoutException;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.event.LoggingAdapter;

/**
 * A lease of Pekko Coordination that is a lock in Flotilla, with {@code heartbeat-timeout} as its TTL. Get it from the Java
 * or the Scala {@code LeaseProvider}, with the block {@code pekko.coordination.lease.flotilla}. The store must run outside
 * the cluster that uses the lease.
 *
 * <p>No method blocks. Calls take effect in their order. Each one fails with a {@link LeaseTimeoutException} after
 * {@code lease-operation-timeout}, and with a {@link LeaseException} for any other reason. Thread-safe.
 */
public final class FlotillaLease extends Lease {
  private static final Duration MIN_TTL = Duration.ofSeconds(1);
  private static final Duration MAX_TTL = Duration.ofDays(1);

  private final LeaseSettings settings;
  private final StoreSettings store;
  private final String lockName;
  private final Duration ttl;
  private final Duration timeout;
  private final Clients clients;
  private final Executor dispatcher;
  private final LoggingAdapter log;
  /** The latest hold, until the store has confirmed its end. Only the call whose turn it is changes it. */
  private volatile Optional<Tenure> hold = Optional.empty();
  private CompletionStage<?> lastCall = CompletableFuture.completedFuture(null);

  /**
   * Called by the {@code LeaseProvider}.
   *
   * @throws IllegalArgumentException if a setting is wrong. A file that cannot be read is logged, and fails each acquire
   */
  public FlotillaLease(LeaseSettings settings, ExtendedActorSystem system) {
    this.settings = settings;
    this.store = StoreSettings.from(settings.leaseConfig());
    this.lockName = settings.leaseConfig().getString("prefix") + settings.leaseName();
    this.ttl = settings.timeoutSettings().getHeartbeatTimeout();
    this.timeout = settings.timeoutSettings().getOperationTimeout();
    if (ttl.compareTo(MIN_TTL) < 0 || ttl.compareTo(MAX_TTL) > 0) {
      throw new IllegalArgumentException("heartbeat-timeout = " + ttl.toMillis() + " ms: must be from 1 s to 1 day");
    }
    if (timeout.toMillis() < 1) {
      throw new IllegalArgumentException("lease-operation-timeout = " + timeout.toMillis() + " ms: must be at least 1 ms");
    }
    this.dispatcher = system.dispatcher();
    this.log = system.log();
    this.clients = Clients.ID.get(system);
    // The split brain resolver would otherwise notice a wrong file only during a split.
    CompletionStage<Flotilla> client = clients.of(store);
    client.exceptionally(failure -> {
      log.error("The lease {} cannot be used: {}", lockName, unwrap(failure).getMessage());
      return null;
    });
  }

  @Override
  public LeaseSettings getSettings() {
    return settings;
  }

  /** Takes the lock if it is free, and does not queue. True also if this owner already holds it; one release ends it. */
  @Override
  public CompletionStage<Boolean> acquire() {
    return call("acquire", new CompletableFuture<>(), deadlineNanos -> take(Optional.empty(), deadlineNanos));
  }

  /**
   * Like {@link #acquire()}. The callback replaces that of an earlier acquire. It runs at most once, after the result has
   * completed, if the lock ends without a release.
   */
  @Override
  public CompletionStage<Boolean> acquire(Consumer<Optional<Throwable>> leaseLostCallback) {
    Objects.requireNonNull(leaseLostCallback);
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    Runnable onLost = () -> reportLossAfter(answer, leaseLostCallback);
    return call("acquire", answer, deadlineNanos -> take(Optional.of(onLost), deadlineNanos));
  }

  /**
   * True when this owner no longer holds the lock, also if it never did. After a failure the lock is not renewed, so it
   * ends at the latest after its TTL.
   */
  @Override
  public CompletionStage<Boolean> release() {
    // A singleton releases a lost lease before its actor has stopped. So the store keeps that lock for the rest of its TTL.
    CompletableFuture<Boolean> answer = call("release", new CompletableFuture<>(),
        deadlineNanos -> hold.filter(Tenure::isLost).isPresent() ? CompletableFuture.completedFuture(true)
            : endHold(deadlineNanos).thenApply(ended -> true));
    clients.onReleasing(answer);
    return answer;
  }

  /** Whether the lock is held, and cannot have expired yet. It looks only at the local clock. */
  @Override
  public boolean checkLease() {
    return hold.filter(Tenure::isHeld).isPresent();
  }

  private CompletableFuture<Boolean> take(Optional<Runnable> onLost, long deadlineNanos) {
    if (hold.isPresent() && hold.get().maybeContinue(onLost)) {
      return CompletableFuture.completedFuture(true);
    }
    // The store may still have this owner's former lock, which would refuse the new one.
    return endHold(deadlineNanos).thenCompose(ended -> until(deadlineNanos, clients.of(store)))
        .thenCompose(client -> tryLock(client, onLost, deadlineNanos));
  }

  /** If the time ends first, the client gives back a lock that is granted later. */
  private CompletableFuture<Boolean> tryLock(Flotilla client, Optional<Runnable> onLost, long deadlineNanos) {
    return until(deadlineNanos, client.async().tryLock(lockName, ttl)).thenApply(lock -> {
      hold = lock.map(granted -> Tenure.of(granted, onLost));
      return lock.isPresent();
    });
  }

  private CompletableFuture<Void> endHold(long deadlineNanos) {
    return hold.map(former -> until(deadlineNanos, former.release()).thenRun(() -> hold = Optional.empty()))
        .orElseGet(() -> CompletableFuture.completedFuture(null));
  }

  private void reportLossAfter(CompletionStage<Boolean> answer, Consumer<Optional<Throwable>> callback) {
    answer.whenComplete((result, failure) -> {
      try {
        callback.accept(Optional.of(new LeaseException("the lease " + lockName + " has ended, or could not be renewed in time")));
      } catch (RuntimeException e) {
        log.error(e, "The callback for the loss of the lease {} has failed", lockName);
      }
    });
  }

  /** Runs the step after all earlier calls. Those have earlier deadlines, so the step begins before its own. */
  private synchronized CompletableFuture<Boolean> call(String verb, CompletableFuture<Boolean> answer,
      LongFunction<CompletableFuture<Boolean>> step) {
    long deadlineNanos = System.nanoTime() + timeout.toNanos();
    CompletionStage<Boolean> outcome = lastCall.thenComposeAsync(ended -> step.apply(deadlineNanos), dispatcher);
    lastCall = outcome.exceptionally(failure -> false);
    outcome.whenCompleteAsync((result, failure) -> {
      if (failure == null) {
        answer.complete(result);
      } else {
        answer.completeExceptionally(exceptionFor(verb, unwrap(failure)));
      }
    }, dispatcher);
    return answer;
  }

  private static <T> CompletableFuture<T> until(long deadlineNanos, CompletableFuture<T> step) {
    return step.orTimeout(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
  }

  private Throwable exceptionFor(String verb, Throwable cause) {
    String what = "cannot " + verb + " the lease " + lockName + ": ";
    return cause instanceof TimeoutException
        ? new LeaseTimeoutException(what + "no result from " + store + " within " + timeout.toMillis() + " ms")
        : new LeaseException(what + cause.getMessage()).initCause(cause);
  }

  private static Throwable unwrap(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
  }
}
