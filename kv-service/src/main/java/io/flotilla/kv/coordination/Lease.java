package io.flotilla.kv.coordination;

import io.flotilla.cluster.Background;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.SessionStamp;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A lease that renews itself after each third of its TTL, until it is closed or lost. Thread-safe. */
public final class Lease implements AutoCloseable {
  private static final int TRUSTED_PERCENT = 99;

  private final CoordinationClient client;
  private final ClientTime time;
  private final KvReply.Granted granted;
  private final UUID session;
  private final CompletableFuture<Void> lost = new CompletableFuture<>();
  /** Each fails an open result. Callbacks on {@link #lost} could not be removed, and would pile up. */
  private final Set<Runnable> dependents = Collections.synchronizedSet(new LinkedHashSet<>());
  private volatile long validUntilNanos;
  private long sequence;
  private CompletionStage<KvReply> lastWrite;

  Lease(CoordinationClient client, ClientTime time, KvReply.Granted granted, UUID session) {
    this.client = client;
    this.time = time;
    this.granted = granted;
    this.session = session;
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
    return !lost.isDone() && time.nanos() - validUntilNanos < 0;
  }

  /** Completes when the lease is closed, has ended, or could not be renewed in time. */
  public CompletionStage<Void> lost() {
    return lost.minimalCompletionStage();
  }

  /** Ends the lease with its keys and locks. If the request fails, the lease expires by itself. */
  public CompletableFuture<KvReply> revoke() {
    giveUp();
    return client.execute(new KvRequest.Revoke(id())).toCompletableFuture();
  }

  /** Revokes the lease unless it is lost, and blocks until that is done. In a callback, use {@link #revoke}. */
  @Override
  public void close() {
    if (!lost.isDone()) {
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
    Background.watch("The renewal of a lease", time.after(time.until(sentNanos + granted.ttl().toNanos() / 3)).thenRun(this::renew));
  }

  private void renew() {
    if (lost.isDone()) {
      return;
    }
    long sentNanos = time.nanos();
    Background.watch("The renewal of a lease", client.keepAlive(id()).thenAccept(reply -> {
      if (reply instanceof KvReply.Granted) {
        onRenewed(sentNanos);
      } else if (reply instanceof KvReply.NoLease) {
        giveUp();
      } else {
        renew();
      }
    }));
  }

  private void giveUpIfLate() {
    if (isValid()) {
      Background.watch("The check of a lease", time.after(time.until(validUntilNanos)).thenRun(this::giveUpIfLate));
    } else {
      giveUp();
    }
  }

  void giveUp() {
    lost.complete(null);
    List.copyOf(dependents).forEach(Runnable::run);
  }

  /** A result that fails when the lease is lost. */
  <T> CompletableFuture<T> newDependent() {
    CompletableFuture<T> result = new CompletableFuture<>();
    Runnable fail = () -> result.completeExceptionally(new CoordinationException("the lease is lost", new KvReply.NoLease()));
    dependents.add(fail);
    var _ = result.whenComplete((_, _) -> dependents.remove(fail));
    if (!isValid()) {
      giveUp();
    }
    return result;
  }

  /**
   * Sends a write after all earlier ones of this lease, and repeats it until it is answered or the lease is lost. Otherwise a late copy of a
   * {@code Join} could take a lock again after its {@code Leave}.
   */
  CompletionStage<KvReply> write(KvRequest.Write write) {
    CompletableFuture<KvReply> result = newDependent();
    enqueue(write).thenAccept(result::complete);
    return result.exceptionally(_ -> new KvReply.NoLease());
  }

  private synchronized CompletionStage<KvReply> enqueue(KvRequest.Write write) {
    SessionStamp stamp = new SessionStamp(session, sequence++);
    lastWrite = lastWrite.thenCompose(_ -> untilAnswered(write, stamp, false));
    return lastWrite;
  }

  private CompletionStage<KvReply> untilAnswered(KvRequest.Write write, SessionStamp stamp, boolean mayBeApplied) {
    if (lost.isDone()) {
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
