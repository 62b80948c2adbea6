package io.flotilla.client;

import io.flotilla.client.NotAppliedException.Reason;
import io.flotilla.client.internal.Answer;
import io.flotilla.client.internal.JsonText;
import io.flotilla.client.internal.Message;
import io.flotilla.client.internal.Reporter;
import io.flotilla.client.internal.Request;
import io.flotilla.client.internal.Sessions;
import io.flotilla.client.internal.Tasks;
import io.flotilla.client.internal.Text;
import io.flotilla.client.internal.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * One place of a lease in a lock, from joining to leaving. Waiting and leaving go on until they are answered or the lease
 * ends. Leaving has a higher sequence number than joining, so a late copy cannot take the lock again. Thread-safe.
 */
final class LockRequest {
  /** If the node stops in the meantime, the turn is noticed this much later. Each poll costs an entry in the log. */
  private static final Duration POLL = Duration.ofSeconds(5);
  private static final String ACQUIRE = "lock.acquire";

  /** What the lease asks for. {@code patience} limits its time in the queue. */
  record Wish(String name, int permits, byte[] value, Optional<Duration> patience) {
    Wish {
      Keys.checked(name);
      value = value.clone();
    }

    static Wish lock(String name, Optional<Duration> patience) {
      return new Wish(name, 1, new byte[0], patience);
    }

    boolean queues() {
      return patience.filter(limit -> limit.isZero() || limit.isNegative()).isEmpty();
    }
  }

  private final Transport transport;
  private final Lease lease;
  private final Wish wish;
  private final boolean ownsLease;
  private final Reporter.Report firstJoin;
  private final Sessions.Stamp stamp;
  private final long startedNanos = System.nanoTime();
  private final CompletableFuture<Optional<Lock>> turn = new CompletableFuture<>();
  private final CompletableFuture<Void> left = new CompletableFuture<>();
  /** Completes when the store certainly has no place for this request. Fails if the client has stopped trying. */
  private final CompletableFuture<Void> withdrawn = new CompletableFuture<>();
  /** Completes when the caller has its result, and any withdrawal has begun. */
  private final CompletableFuture<Void> reported = new CompletableFuture<>();
  /** The latest call to join. Empty if this request certainly has no place. */
  private Optional<CompletableFuture<?>> joining = Optional.empty();
  private CompletableFuture<?> callersResult = new CompletableFuture<>();
  private boolean isGranted;
  private boolean isLeaving;

  /** If the request owns the lease, it leaves the lock by revoking the lease. */
  LockRequest(Transport transport, Lease lease, Wish wish, boolean ownsLease, Reporter.Report firstJoin) {
    this.transport = transport;
    this.lease = lease;
    this.wish = wish;
    this.ownsLease = ownsLease;
    this.firstJoin = firstJoin;
    this.stamp = transport.sessions().take();
  }

  /**
   * Begins the report of the first call to join, on the caller's thread. That call may have to wait for a lease or a release.
   * If it is never sent, the report ends with {@code result}.
   */
  static Reporter.Report beginReport(Transport transport, LockWait<?> result) {
    Reporter.Report report = transport.reporter().begin(ACQUIRE);
    Futures.whenEnded(result, (_, failure) -> {
      if (failure == null) {
        report.cancel(); // Unless the report has ended, the caller has completed the result.
      } else {
        report.end(failure);
      }
    });
    return report;
  }

  /** Completes {@code result} with a view of the lock. If the caller completes or cancels it first, the lease leaves. */
  <T> void start(LockWait<T> result, Function<Optional<Lock>, T> view) {
    callersResult = result;
    result.onStarting(this);
    transport.releases().add(reported);
    othersOfSameLock().forEach(LockRequest::leaveIfAbandoned);
    lease.requests().add(this);
    Futures.whenEnded(left, (_, failure) -> lease.requests().remove(this));
    // Leaving begins before the caller learns of the end, so that the caller's next request waits for it.
    Futures.whenEnded(lease.dependent(turn), (lock, failure) -> {
      if (failure != null || lock.isEmpty()) {
        leave();
      }
      if (failure instanceof NotAppliedException claim) {
        Futures.whenEnded(verified(claim), (verdict, _) -> reportFailure(verdict));
      } else if (failure != null) {
        reportFailure(failure);
      } else {
        if (!result.complete(view.apply(lock))) {
          leave();
        }
        reported.complete(null);
      }
    });
    Futures.whenEnded(result, (_, failure) -> turn.cancel(false));
    Futures.whenEnded(lease.afterReleasesOf(wish.name()), (_, failure) -> join(false));
  }

  private void reportFailure(Throwable failure) {
    callersResult.completeExceptionally(failure);
    reported.complete(null);
  }

  /** The claim, once the store has confirmed the withdrawal. Without that the lease may still get the lock: an unknown outcome. */
  CompletableFuture<FlotillaException> verified(NotAppliedException claim) {
    return Futures.succeedsWithin(Transport.RELEASE_LIMIT, withdrawn, transport.tasks()).thenApply(isWithdrawn ->
        isWithdrawn ? claim : new OutcomeUnknownException(
            "the lease may keep its place in the lock '" + wish.name() + "' until it expires: " + claim.getMessage(), claim));
  }

  private List<LockRequest> othersOfSameLock() {
    return lease.requests().stream().filter(other -> !other.equals(this) && other.wish.name().equals(wish.name())).toList();
  }

  /**
   * If a wait is cancelled just as it is granted, the caller may ask for the lock again before this class has left. The
   * release must come first. Otherwise it would end the new place.
   */
  private void leaveIfAbandoned() {
    if (callersResult.isCompletedExceptionally() || (callersResult.isDone() && turn.cancel(false))) {
      leave();
    }
  }

  /** All attempts to join have the same stamp. So a repetition keeps the place, and only waits for the turn. */
  private void join(boolean isQueued) {
    Request<OptionalLong> request = joinRequest(isQueued);
    Reporter.Report report = isQueued ? transport.reporter().begin(request.operation()) : firstJoin;
    Optional<CompletableFuture<OptionalLong>> token = maybeSend(request, report);
    if (token.isPresent()) {
      follow(token.get(), isQueued);
    } else if (isQueued) {
      report.cancel();
    }
  }

  private synchronized Optional<CompletableFuture<OptionalLong>> maybeSend(Request<OptionalLong> join, Reporter.Report report) {
    if (isLeaving) {
      return Optional.empty();
    }
    CompletableFuture<OptionalLong> token = transport.send(join, report);
    joining = Optional.of(token);
    return Optional.of(token);
  }

  private void follow(CompletableFuture<OptionalLong> token, boolean isQueued) {
    Futures.whenEnded(token, (granted, failure) -> {
      if (failure != null) {
        onJoinFailed(failure, isQueued);
      } else if (granted.isPresent()) {
        onGranted(granted.getAsLong());
      } else if (wish.queues()) {
        onQueued(isQueued);
      } else {
        onRefused();
        turn.complete(Optional.empty());
      }
    });
  }

  private Request<OptionalLong> joinRequest(boolean waits) {
    Message message = message("POST").withBody(new JsonText().with("lease", lease.id()).with("permits", wish.permits())
        .with("value", wish.value()).with("queue", wish.queues()));
    return Request.write(waits ? "lock.wait" : ACQUIRE, "lock '" + wish.name() + "'",
            waits ? message.withParameter("wait", Text.of(POLL)) : message, LockRequest::tokenIn)
        .withStamp(stamp).longPoll(waits ? POLL : Duration.ZERO).oneOfMany().expecting(wish.queues() ? 0 : 409);
  }

  private static OptionalLong tokenIn(Answer answer) {
    boolean isTaken = answer.status() == 409 || answer.body().has("ahead");
    return isTaken ? OptionalLong.empty() : OptionalLong.of(answer.body().number("token"));
  }

  private void onGranted(long token) {
    synchronized (this) {
      isGranted = true;
    }
    if (lease.isValid()) {
      turn.complete(Optional.of(new Lock(wish.name(), token, lease, this)));
    } else {
      lease.giveUpIfLate();
    }
  }

  /** The patience counts only from here on. So even a very short one is enough to take a free lock. */
  private void onQueued(boolean wasQueued) {
    if (!wasQueued && wish.patience().isPresent()) {
      long leftNanos = TimeUnit.NANOSECONDS.convert(wish.patience().get()) - (System.nanoTime() - startedNanos);
      Tasks.Timer timer = transport.tasks().after(leftNanos, () -> turn.complete(Optional.empty()));
      Futures.whenEnded(turn, (lock, failure) -> timer.cancel());
    }
    join(true);
  }

  private void onJoinFailed(Throwable failure, boolean isQueued) {
    if (turn.isDone()) {
      return;
    }
    if (!isQueued && failure instanceof NotAppliedException) {
      onRefused();
    }
    if (Failures.is(failure, Reason.LEASE_LOST) || transport.isClosed()) {
      lease.lose(failure.getMessage());
    } else if (isQueued && Failures.isPassing(failure)) {
      lease.later(() -> join(true));
    } else {
      turn.completeExceptionally(failure);
    }
  }

  private synchronized void onRefused() {
    joining = Optional.empty();
  }

  /** Otherwise this request would still count as a holder, and its own release could end a later hold of the lease. */
  private synchronized void onReleasedByOther() {
    if (isGranted) {
      joining = Optional.empty();
    }
  }

  /** Releases the lock, or leaves its queue. A second call does nothing. */
  void leave() {
    Optional<CompletableFuture<?>> place;
    synchronized (this) {
      if (isLeaving) {
        return;
      }
      isLeaving = true;
      place = joining;
      if (place.isPresent() && !ownsLease) {
        lease.onReleasing(wish.name(), left);
      }
    }
    place.ifPresent(call -> call.cancel(false));
    if (place.isPresent() && mustKeepPlace()) {
      withdrawn.cancel(false);
      left.complete(null);
      return;
    }
    if (place.isPresent() && !ownsLease) {
      othersOfSameLock().forEach(LockRequest::onReleasedByOther);
      lease.whenLost(this::onLostWhileLeaving, left);
      sendLeave();
      return;
    }
    if (place.filter(CompletableFuture::isCompletedExceptionally).isEmpty()) {
      transport.sessions().giveBack(stamp);
    }
    if (place.isEmpty()) {
      withdrawn.complete(null);
    } else {
      Futures.continueWith(lease.revoked(), withdrawn, withdrawn::complete);
    }
    Futures.whenEnded(ownsLease ? lease.end() : CompletableFuture.completedFuture(null),
        (_, failure) -> left.complete(null));
  }

  /** A wait that the client's close has ended must not release the lock under another request's holder. */
  private boolean mustKeepPlace() {
    boolean isEndedByClose = transport.isClosed() && turn.isCompletedExceptionally();
    return isEndedByClose && othersOfSameLock().stream().anyMatch(LockRequest::holds);
  }

  private synchronized boolean holds() {
    return isGranted && hasPlace();
  }

  /** The store is probably out of reach, so the caller stops waiting. A loss by the client's close says nothing about that. */
  private void onLostWhileLeaving() {
    if (!transport.isClosed()) {
      left.complete(null);
    }
  }

  private void sendLeave() {
    Request<Void> request = Request.write("lock.release", "release of the lock '" + wish.name() + "'",
        message("DELETE").withParameter("lease", lease.id()), answer -> {
          if (answer.status() != 409) { // 409 says that the lease has no place.
            answer.body().number("revision");
          }
          return null;
        });
    Release release = new Release(transport, request.withStamp(stamp.next()).expecting(409), lease::mayBeInStore);
    Futures.whenEnded(release.ended(), (_, failure) -> onLeaveEnded(failure));
    release.send();
  }

  private void onLeaveEnded(Throwable failure) {
    if (failure == null) {
      transport.sessions().giveBack(stamp.next());
    } else {
      lease.lose(failure.getMessage()); // Otherwise the lease would keep a lock that the program believes to be released.
    }
    if (failure == null || Failures.is(failure, Reason.LEASE_LOST)) {
      withdrawn.complete(null);
    } else {
      withdrawn.completeExceptionally(failure);
    }
    left.complete(null);
  }

  synchronized boolean hasPlace() {
    return joining.isPresent() && !isLeaving;
  }

  /** Completes when the lease has left the lock, or is lost. */
  CompletableFuture<Void> left() {
    return UserFuture.of(transport, left.copy());
  }

  private Message message(String method) {
    return Message.of(method, "/v1/locks").withSegment(wish.name());
  }
}
