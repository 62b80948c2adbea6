package io.flotilla.client;

import io.flotilla.client.NotAppliedException.Reason;
import io.flotilla.client.internal.Answer;
import io.flotilla.client.internal.JsonText;
import io.flotilla.client.internal.Message;
import io.flotilla.client.internal.Request;
import io.flotilla.client.internal.Tasks;
import io.flotilla.client.internal.Text;
import io.flotilla.client.internal.Transport;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A time to live (TTL) for keys and locks. It renews itself after each third of the TTL, until it is closed or lost. A lost
 * lease never becomes valid again. Thread-safe.
 */
public final class Lease implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.flotilla.client");
  /** The leader's clock may run faster than the holder's. */
  private static final int TRUSTED_PERCENT = 99;
  /** A revocation waits this long for the callbacks of {@link #lost}, so that they can stop the work before the locks pass on. */
  private static final Duration CALLBACK_LIMIT = Duration.ofSeconds(1);

  private final Transport transport;
  private final String id;
  private final Duration ttl;
  private final CompletableFuture<Void> lost = new CompletableFuture<>();
  /** Follows {@code lost}, and has the user's callbacks. */
  private final CompletableFuture<Void> lossReported = new CompletableFuture<>();
  private final CompletableFuture<Void> callbacksReturned = new CompletableFuture<>();
  private final CompletableFuture<Void> revoked = new CompletableFuture<>();
  private final AtomicBoolean isRevoking = new AtomicBoolean();
  private final Resources dependents = new Resources();
  /** The releases that are not answered yet, by the name of their lock. */
  private final Map<String, CompletableFuture<Void>> releases = new ConcurrentHashMap<>();
  private final Set<LockRequest> requests = ConcurrentHashMap.newKeySet();
  private long validUntilNanos;
  private boolean isLost;
  private boolean hasGivenUp;
  private Tasks.Timer renewal = Tasks.Timer.NONE;
  private Tasks.Timer expiry = Tasks.Timer.NONE;

  private Lease(Transport transport, String id, Duration ttl, long sentNanos) {
    this.transport = transport;
    this.id = id;
    this.ttl = ttl;
    this.validUntilNanos = trustedUntil(sentNanos);
  }

  static CompletableFuture<Lease> grant(Transport transport, Resources owner, String key, Duration ttl) {
    CompletableFuture<Lease> result = new CompletableFuture<>();
    Message message =
        Message.of("POST", "/v1/leases").withBody(new JsonText().with("key", Keys.checked(key)).with("ttl", Text.of(ttl)));
    Request<String> request = Request.write("lease.grant", "lease for '" + key + "'", message, Lease::idIn);
    grant(transport, request, Duration.ofMillis(ttl.toMillis()), System.nanoTime(), result);
    Futures.whenEnded(result, (lease, failure) -> {
      if (lease != null) {
        owner.add(lease::giveUp, lease.lost);
      }
    });
    return result;
  }

  /** If a failover has used up half the TTL, asks again. Otherwise the caller would get a lease that is about to be lost. */
  private static void grant(Transport transport, Request<String> request, Duration ttl, long firstSentNanos,
      CompletableFuture<Lease> result) {
    long sentNanos = System.nanoTime();
    Futures.continueWith(transport.send(request), result, id -> {
      long now = System.nanoTime();
      if (now - sentNanos > ttl.toNanos() / 2 && now - firstSentNanos < transport.timeout().toNanos()) {
        grant(transport, request, ttl, firstSentNanos, result);
        return;
      }
      Lease lease = new Lease(transport, id, ttl, sentNanos);
      lease.onRenewed(sentNanos);
      if (!result.complete(lease)) {
        lease.giveUp();
      }
    });
  }

  private static String idIn(Answer answer) {
    return answer.body().string("lease");
  }

  /** The id in the REST API and the command line. */
  public String id() {
    return id;
  }

  /** The time for which the store keeps the lease after each renewal. */
  public Duration ttl() {
    return ttl;
  }

  /**
   * Whether the lease cannot have expired yet. It looks only at the local clock. The process may be suspended right after
   * this call, so guard writes with {@link Lock#check}.
   */
  public synchronized boolean isValid() {
    isLost |= transport.isClosed() || System.nanoTime() - validUntilNanos >= 0;
    return !isLost;
  }

  /**
   * Completes when the lease is closed, has ended, or could not be renewed in time. The callbacks have their own thread. A
   * revocation waits at most 1 s for them.
   */
  public CompletionStage<Void> lost() {
    return (lost.isDone() ? lost : lossReported).minimalCompletionStage();
  }

  /** Ends the lease with its keys and locks. If the request times out, the client repeats it until the lease has expired. */
  public CompletableFuture<Void> revoke() {
    return UserFuture.of(transport, sendRevocation());
  }

  private CompletableFuture<Void> sendRevocation() {
    Request<Void> request = Request.write("lease.revoke", "revocation of a lease", message("DELETE"), answer -> {
      if (answer.status() != 404) {
        answer.body().number("revision");
      }
      return null;
    });
    boolean isFirst = !isRevoking.getAndSet(true);
    Release release = new Release(transport, request.expecting(404), () -> isFirst && mayBeInStore());
    if (isFirst) {
      Futures.continueWith(release.ended(), revoked, revoked::complete);
      Futures.whenEnded(release.ended(), (_, failure) -> onRevocationEnded(failure));
    }
    Duration patience = lost.isDone() ? Duration.ZERO : CALLBACK_LIMIT;
    giveUp();
    Futures.whenEnded(Futures.succeedsWithin(patience, callbacksReturned, transport.tasks()), (_, _) -> release.send());
    return release.firstCall();
  }

  /**
   * Revokes the lease, and waits for that for at most its TTL. Does nothing if the lease is lost while the client is open.
   * Throws nothing.
   */
  @Override
  public void close() {
    if (!isLostWhileOpen()) {
      end().join();
    }
  }

  /** Revokes the lease once, even if it is lost. The result completes when a caller should stop waiting, and never fails. */
  CompletableFuture<?> end() {
    if (isRevoking.get()) {
      return CompletableFuture.completedFuture(null);
    }
    Duration patience = isLostWhileOpen() ? Duration.ZERO : ttl;
    return Futures.succeedsWithin(patience, sendRevocation(), transport.tasks());
  }

  /** The result of the first revocation with all its repetitions. */
  CompletableFuture<Void> revoked() {
    return revoked;
  }

  private boolean isLostWhileOpen() {
    return lost.isDone() && !transport.isClosed();
  }

  /** A renewal whose answer was lost may have added another TTL. */
  synchronized boolean mayBeInStore() {
    return System.nanoTime() - validUntilNanos < ttl.toNanos();
  }

  /** The TTL counts from the moment when the request was sent, because its answer may have been delayed. */
  private long trustedUntil(long sentNanos) {
    return sentNanos + ttl.toNanos() / 100 * TRUSTED_PERCENT;
  }

  private void onRenewed(long sentNanos) {
    synchronized (this) {
      if (isValid()) {
        long now = System.nanoTime();
        validUntilNanos = trustedUntil(sentNanos);
        expiry.cancel();
        expiry = transport.tasks().after(validUntilNanos - now, this::giveUpIfLate);
        renewal = transport.tasks().after(sentNanos + ttl.toNanos() / 3 - now, this::renew);
        return;
      }
    }
    giveUpIfLate();
  }

  private void renew() {
    long sentNanos = System.nanoTime();
    CompletableFuture<String> renewed = send(Request.read("lease.renew", "renewal of a lease",
        message("POST").withSegment("keepalive"), Lease::idIn).withSilence(ttl.dividedBy(5)));
    Futures.whenEnded(renewed, (_, failure) -> {
      if (failure == null) {
        onRenewed(sentNanos);
      } else if (Failures.isPassing(failure) && isValid()) {
        later(this::renew);
      } else {
        lose(failure.getMessage());
      }
    });
  }

  private Message message(String method) {
    return Message.of(method, "/v1/leases").withSegment(id);
  }

  void giveUpIfLate() {
    if (!isValid()) {
      lose("it could not be renewed in time");
    }
  }

  /** Gives the lease up although the program still needs it. Only the log and the listener get the reason. */
  void lose(String reason) {
    if (giveUp() && !transport.isClosed()) {
      LOG.log(System.Logger.Level.WARNING, Text.printable("The lease " + id + " is lost: " + reason));
      transport.reporter().leaseLost(id, reason);
    }
  }

  private void onRevocationEnded(Throwable failure) {
    if (failure != null && !Failures.is(failure, Reason.CLOSED)) {
      LOG.log(System.Logger.Level.WARNING,
          Text.printable("The lease " + id + " may keep its keys and locks until it expires: " + failure.getMessage()));
    }
  }

  /** Stops the renewals. The store then ends the lease, at the latest after its TTL. Only the first call returns true. */
  private boolean giveUp() {
    boolean isFirst;
    synchronized (this) {
      isFirst = !hasGivenUp;
      hasGivenUp = true;
      isLost = true;
      renewal.cancel();
      expiry.cancel();
    }
    dependents.close();
    if (lost.complete(null)) {
      transport.tasks().callbacks().executeAlone(() -> {
        lossReported.complete(null);
        callbacksReturned.complete(null);
      });
    }
    return isFirst;
  }

  /** Sends a request that is useless once the lease is lost. */
  private <T> CompletableFuture<T> send(Request<T> request) {
    return isValid() ? dependent(transport.send(request.urgent())) : CompletableFuture.failedFuture(lostException());
  }

  /** Lets the future fail when the lease is lost. */
  <T> CompletableFuture<T> dependent(CompletableFuture<T> future) {
    whenLost(() -> future.completeExceptionally(lostException()), future);
    return future;
  }

  /** Runs the action when the lease is lost, unless {@code until} completes before. */
  void whenLost(Runnable action, CompletionStage<?> until) {
    dependents.add(action, until);
  }

  private NotAppliedException lostException() {
    return transport.isClosed() ? new NotAppliedException(Reason.CLOSED, "the client is closed")
        : new NotAppliedException(Reason.LEASE_LOST, "the lease has ended, or could not be renewed in time");
  }

  /** Repeats a step after a short pause, because some failures come at once. */
  void later(Runnable step) {
    transport.tasks().after(TimeUnit.MILLISECONDS.toNanos(50), step);
  }

  /** The lease's requests for locks that have not left yet. Those for one lock share one place in the store. */
  Set<LockRequest> requests() {
    return requests;
  }

  /** Completes when the lease's earlier releases of the lock are answered. A late one would end a new hold. */
  CompletableFuture<Void> afterReleasesOf(String lock) {
    return releases.getOrDefault(lock, CompletableFuture.completedFuture(null)).copy();
  }

  void onReleasing(String lock, CompletableFuture<Void> answered) {
    CompletableFuture<Void> all = releases.merge(lock, answered, CompletableFuture::allOf);
    Futures.whenEnded(all, (_, failure) -> releases.remove(lock, all));
  }

  @Override
  public String toString() {
    return "Lease[" + Text.printable(id) + "]";
  }
}
