package io.flotilla.kv.coordination;

import io.flotilla.cluster.Background;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.SessionStamp;
import io.flotilla.text.Printable;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A lease that renews itself after each third of its TTL, until it is closed or lost. Thread-safe. */
@SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
public final class Lease implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Lease.class);
  private static final int TRUSTED_PERCENT = 99;

  private final CoordinationClient client;
  private final ClientTime time;
  private final KvReply.Granted granted;
  private final UUID session;
  private final Executor callbacks;
  private final Closing closing;
  private final CompletableFuture<Void> lost = new CompletableFuture<>();
  /** The open results that a loss fails. Callbacks on {@link #lost} could not be removed, and would pile up. */
  private final Set<CompletableFuture<?>> dependents = Collections.synchronizedSet(new LinkedHashSet<>());
  /** The lock of each result that has not been dealt with yet. */
  private final IdentityHashMap<CompletableFuture<?>, Key> waiters = new IdentityHashMap<>();
  /** The locks that the program holds. All requests of a lease for one lock share one place in the store. */
  private final Set<Key> held = new HashSet<>();
  private volatile boolean isLost;
  /** Whether the client closes. The lease is lost then, but still leaves queues and locks. */
  private volatile boolean isWithdrawing;
  private volatile long validUntilNanos;
  private long sequence;
  private CompletionStage<KvReply> lastWrite;

  Lease(CoordinationClient client, ClientTime time, KvReply.Granted granted, UUID session, Executor callbacks, Closing closing) {
    this.client = client;
    this.time = time;
    this.granted = granted;
    this.session = session;
    this.callbacks = callbacks;
    this.closing = closing;
    this.lastWrite = CompletableFuture.completedFuture(granted);
  }

  /** A holder counts on only this part of the TTL, because the leader's clock may run faster than its own. */
  public static Duration trustedPartOf(Duration ttl) {
    return Duration.ofNanos(ttl.toNanos() * TRUSTED_PERCENT / 100);
  }

  public LeaseId id() {
    return granted.lease();
  }

  /** The lifetime of a key that ends with this lease. */
  public Lifetime.Leased lifetime() {
    return new Lifetime.Leased(id());
  }

  /** Whether the lease cannot have expired yet. The process may be suspended right after this call, so guard writes with a lock's token. */
  public boolean isValid() {
    return !isLost && time.nanos() - validUntilNanos < 0;
  }

  /** Completes when the lease is closed, has ended, or could not be renewed in time. */
  public CompletionStage<Void> lost() {
    return lost.minimalCompletionStage();
  }

  /** Ends the lease with its keys and locks. If the request fails, the lease expires by itself. */
  public CompletableFuture<KvReply> revoke() {
    isLost = true; // A concurrent close may send the request at once.
    CompletionStage<KvReply> reply = closing.sendAfter(this::giveUp, () -> client.execute(new KvRequest.Revoke(id())));
    return reply.thenApplyAsync(Function.identity(), callbacks).toCompletableFuture();
  }

  /** Revokes the lease unless it is lost, and blocks until that is done. */
  @Override
  public void close() {
    if (!isLost) {
      revoke().join();
    }
  }

  /** Starts the renewals. The TTL counts from the moment when the grant was sent, because its reply may have been delayed. */
  void start(long sentNanos) {
    onRenewed(sentNanos);
    giveUpIfLate();
  }

  private void onRenewed(long sentNanos) {
    validUntilNanos = sentNanos + trustedPartOf(granted.ttl()).toNanos();
    inBackground("The renewal of a lease", time.after(time.until(sentNanos + granted.ttl().toNanos() / 3)).thenRun(this::renew));
  }

  private void renew() {
    if (isLost) {
      return;
    }
    long sentNanos = time.nanos();
    inBackground("The renewal of a lease", client.keepAlive(id()).thenAccept(reply -> {
      if (reply instanceof KvReply.Granted) {
        onRenewed(sentNanos);
      } else if (reply instanceof KvReply.NoLease) {
        lose();
      } else {
        renew();
      }
    }));
  }

  private void giveUpIfLate() {
    if (isValid()) {
      inBackground("The check of a lease", time.after(time.until(validUntilNanos)).thenRun(this::giveUpIfLate));
    } else {
      loseOn(callbacks);
    }
  }

  /** The timers of a closed client fail, which is no fault. */
  private void inBackground(String what, CompletionStage<Void> work) {
    Background.watch(what, work.exceptionallyCompose(_ -> isLost ? CompletableFuture.completedFuture(null) : work));
  }

  /** Gives the lease up although the program still needs it. Only the log has the reason, because {@link #lost} has none. */
  void lose() {
    loseOn(Runnable::run);
  }

  private void loseOn(Executor executor) {
    boolean wasLost = isLost;
    String reason = isValid() ? "the store no longer has it" : "it could not be renewed in time";
    giveUpOn(executor);
    if (!wasLost) {
      LOG.warn("The lease for '{}' is lost: {}", Printable.line(id().unit().utf8()), reason);
    }
  }

  void giveUp() {
    giveUpOn(Runnable::run);
  }

  private void giveUpOn(Executor executor) {
    isLost = true;
    executor.execute(() -> lost.complete(null));
    List.copyOf(dependents).forEach(result -> executor.execute(() -> result.completeExceptionally(lostException())));
  }

  /** Gives the lease up because the client closes. Without the {@code Leave}, a waiter that has gone would get its lock. */
  synchronized void withdraw() {
    isWithdrawing = true;
    isLost = true;
    waiters.entrySet().stream()
        .filter(waiter -> waiter.getKey().state() != Future.State.SUCCESS && !held.contains(waiter.getValue()))
        .map(waiter -> new KvRequest.Leave(waiter.getValue(), id())).toList().forEach(this::enqueue);
    closing.waitFor(lastWrite);
    giveUpOn(callbacks);
  }

  /** The result of a {@code Join}. If the caller cancels it or lets it time out, the lease leaves the queue. */
  <T> CompletableFuture<T> newWaiter(Key lock) {
    CompletableFuture<T> result = newDependent();
    synchronized (this) {
      waiters.put(result, lock);
    }
    var _ = result.whenComplete((_, failure) -> onWaitEnded(result, failure));
    return result;
  }

  /** Whether the waiter may have its lock. If so, a later {@link #withdraw} neither fails it nor leaves the lock. */
  synchronized boolean maybeHold(CompletableFuture<?> waiter) {
    if (isLost || waiter.isDone()) {
      return false;
    }
    dependents.remove(waiter);
    held.add(waiters.get(waiter));
    return true;
  }

  private synchronized void onWaitEnded(CompletableFuture<?> result, Throwable failure) {
    Key lock = waiters.remove(result);
    boolean isAbandoned = failure != null && !(failure instanceof CoordinationException);
    if (isAbandoned && !isWithdrawing) {
      enqueue(new KvRequest.Leave(lock, id()));
    }
  }

  static CoordinationException lostException() {
    return new CoordinationException("the lease is lost", new KvReply.NoLease());
  }

  /** A result that fails when the lease is lost. */
  private <T> CompletableFuture<T> newDependent() {
    CompletableFuture<T> result = new CompletableFuture<>();
    dependents.add(result);
    var _ = result.whenComplete((_, _) -> dependents.remove(result));
    if (!isValid()) {
      lose();
    }
    return result;
  }

  /**
   * Sends a write after all earlier ones of this lease, and repeats it until it is answered or the lease is lost. Otherwise a late copy of a
   * {@code Join} could take a lock again after its {@code Leave}.
   */
  CompletionStage<KvReply> write(KvRequest.Write write) {
    CompletableFuture<KvReply> result = newDependent();
    enqueue(write).thenAcceptAsync(result::complete, callbacks);
    return result.exceptionally(_ -> new KvReply.NoLease());
  }

  private synchronized CompletionStage<KvReply> enqueue(KvRequest.Write write) {
    if (write instanceof KvRequest.Leave leave) {
      held.remove(leave.lock());
    }
    SessionStamp stamp = new SessionStamp(session, sequence++);
    lastWrite = lastWrite.thenCompose(_ -> untilAnswered(write, stamp, false));
    return lastWrite;
  }

  private CompletionStage<KvReply> untilAnswered(KvRequest.Write write, SessionStamp stamp, boolean mayBeApplied) {
    if (isLost && !(isWithdrawing && write instanceof KvRequest.Leave)) {
      return CompletableFuture.completedFuture(new KvReply.NoLease());
    }
    return client.execute(write, stamp).thenCompose(reply -> {
      boolean isUnknown = reply instanceof KvReply.OutcomeUnknown;
      // A full store refuses a Join for a long time, and the releases of the lease's other locks would wait behind it.
      boolean repeats = isUnknown || (reply instanceof KvReply.Unavailable(var reason, _)
          && (mayBeApplied || (reason != KvReply.Reason.STORE_FULL && reason != KvReply.Reason.DISKS_FULL)));
      return repeats ? time.after(ClientTime.RETRY_PAUSE).thenCompose(_ -> untilAnswered(write, stamp, mayBeApplied || isUnknown))
          : CompletableFuture.completedFuture(reply);
    });
  }
}
