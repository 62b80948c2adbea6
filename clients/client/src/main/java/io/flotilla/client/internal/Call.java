package io.flotilla.client.internal;

import io.flotilla.client.internal.AttemptFailure.Retry;
import io.flotilla.client.internal.Failure.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Sends a request to one node after another, until one of them decides it or the time limit passes. A silent attempt stays
 * open beside the next one, so a slow node can still answer. Thread-safe.
 */
final class Call<T> implements Attempt.Listener {
  private static final System.Logger LOG = System.getLogger("io.flotilla.client");
  private static final Backoff BETWEEN_ROUNDS = new Backoff(Duration.ofMillis(20), Duration.ofMillis(500));
  /** A node cannot answer before it has the body. Otherwise copies of a large one would compete for a slow link. */
  private static final int SLOW_BYTES_PER_SECOND = 128 * 1024;
  /** Otherwise a supplier that makes a new token each time would keep a refused call going. */
  private static final int MAX_TOKENS = 3;

  private final Transport transport;
  private final Request<T> request;
  private final Reporter.Report report;
  private final long deadlineNanos;
  private final CompletableFuture<T> result = new CompletableFuture<>();
  private final List<Attempt> open = new ArrayList<>(1);
  /** The URLs at which a repetition is useless. */
  private final Set<Endpoint> hopeless = new HashSet<>();
  private Optional<Sessions.Stamp> stamp;
  private Optional<Attempt> latest = Optional.empty();
  /** The turn of the host's addresses in which the latest attempt began. */
  private long turn;
  /** The client's token when the latest attempt began. */
  private Optional<String> token = Optional.empty();
  private final Set<Optional<String>> refusedTokens = new HashSet<>();
  private Failure lastFailure = Failure.of(Kind.UNAVAILABLE, "it has waited behind other calls of this client");
  private Tasks.Timer timer = Tasks.Timer.NONE;
  private long silenceNanos;
  private int failures;
  /** Whether an attempt has failed without a refusal after it had left. */
  private boolean hasLostCopy;
  private boolean hasEnded;

  Call(Transport transport, Request<T> request, Reporter.Report report) {
    this.transport = transport;
    this.request = request;
    this.report = report;
    this.stamp = request.stamp;
    this.deadlineNanos = System.nanoTime() + transport.timeout().plus(request.wait).toNanos();
    this.silenceNanos =
        request.silence.toNanos() + TimeUnit.SECONDS.toNanos(request.message.body().length) / SLOW_BYTES_PER_SECOND;
  }

  CompletableFuture<T> result() {
    return result;
  }

  boolean isRelease() {
    return request.isRelease;
  }

  /** Lets the time limit end the call even if it is never admitted. */
  synchronized void awaitAdmission() {
    if (latest.isEmpty()) {
      setTimer(Long.MAX_VALUE, this::onTimeLimit);
    }
  }

  void start() {
    send(transport.endpoints().current(), Optional.empty());
  }

  /** Sends the attempt that follows {@code previous}, unless another thread has done so. */
  private void send(Endpoint endpoint, Optional<Attempt> previous) {
    if (System.nanoTime() - deadlineNanos >= 0) {
      onTimeLimit();
      return;
    }
    Attempt attempt;
    synchronized (this) {
      if (hasEnded || !latest.equals(previous)) {
        return;
      }
      if (request.isWrite && request.isRepeatable && stamp.isEmpty()) {
        stamp = Optional.of(transport.sessions().take());
      }
      attempt = new Attempt(request, stamp, endpoint, this);
      open.add(attempt);
      latest = Optional.of(attempt);
      turn = endpoint.connections().addresses().turn();
      token = transport.tokens().current();
      long generation = transport.generation();
      setTimer(request.wait.toNanos() + silenceNanos, () -> onSilence(attempt, generation));
    }
    if (previous.isPresent()) {
      report.retry();
    }
    endpoint.send(attempt);
  }

  /** Each silence is twice as long as the one before. Otherwise the copies would add to the load of a slow cluster. */
  private void onSilence(Attempt attempt, long generation) {
    synchronized (this) {
      if (!isLatest(attempt) || !open.contains(attempt)) {
        return;
      }
      if (attempt.takeProgress() && System.nanoTime() - deadlineNanos < 0) {
        setTimer(silenceNanos, () -> onSilence(attempt, generation));
        return;
      }
      silenceNanos *= 2;
      attempt.endpoint().connections().leaveAddress(turn);
      if (failures == 0) {
        lastFailure = Failure.of(Kind.UNAVAILABLE, attempt.endpoint() + " does not respond");
      }
    }
    transport.onSilence(generation);
    Endpoint next = transport.endpoints().after(attempt.endpoint());
    if (request.isRepeatable || attempt.maybeRecall()) {
      send(next, Optional.of(attempt));
    } else {
      awaitAnswer(attempt);
    }
  }

  /** If the attempt has failed meanwhile, the timer belongs to its successor. */
  private synchronized void awaitAnswer(Attempt attempt) {
    if (open.contains(attempt)) {
      setTimer(Long.MAX_VALUE, this::onTimeLimit);
    }
  }

  @Override
  public void onAnswer(Attempt attempt, Answer answer) {
    if (answer.refusesToken()) {
      onTokenRefused(attempt, AttemptFailure.of(attempt.endpoint(), answer));
      return;
    }
    boolean isExpected = answer.isRefusal() && answer.status() == request.expectedRefusal && !answer.lacksRoute()
        && (request.expectsNoTable || !answer.lacksTable());
    if (!answer.isSuccess() && !isExpected) {
      onAttemptFailure(attempt, AttemptFailure.of(attempt.endpoint(), answer));
      return;
    }
    T value;
    try {
      value = request.reader.apply(answer);
    } catch (RuntimeException e) {
      // Any exception, because it would otherwise break off the other lines of a pipeline.
      onError(attempt, e);
      return;
    }
    if (end(true)) {
      report.end(null);
      result.complete(value);
    }
  }

  /** The call continues if there is a new token. Only the latest attempt decides, because it may already carry that token. */
  private void onTokenRefused(Attempt attempt, AttemptFailure refusal) {
    CompletionStage<Boolean> continues;
    synchronized (this) {
      refusedTokens.add(token);
      boolean asks = isLatest(attempt) && refusedTokens.size() < MAX_TOKENS;
      continues = asks ? transport.tokens().maybeReplace(token) : CompletableFuture.completedFuture(!isLatest(attempt));
    }
    continues.thenApply(isSo -> isSo ? refusal.withNewToken() : refusal)
        .exceptionally(wrapped -> refusal.withoutNewToken(wrapped.getCause()))
        .thenAccept(failed -> onAttemptFailure(attempt, failed));
  }

  @Override
  public void onError(Attempt attempt, Throwable error) {
    onAttemptFailure(attempt, AttemptFailure.of(attempt.endpoint(), error));
  }

  private void onAttemptFailure(Attempt attempt, AttemptFailure failed) {
    boolean givesUp;
    Failure reported;
    synchronized (this) {
      open.remove(attempt);
      hasLostCopy |= attempt.mayBeApplied();
      reported = hasLostCopy ? failed.failure() : failed.orClearer(lastFailure);
      lastFailure = reported;
      if (failed.retry() == Retry.ONLY_AT_OTHER_URLS || (request.triesEachUrlOnce && !failed.reachedNode())) {
        hopeless.add(attempt.endpoint());
      }
      givesUp = failed.isFinal() || (hasLostCopy && !request.isRepeatable) || hopeless.size() == transport.endpoints().count();
      if (!givesUp && isLatest(attempt)) {
        retryLater(attempt, failed);
      }
    }
    if (givesUp) {
      fail(reported, failed.coversAllCopies());
    }
  }

  private void retryLater(Attempt failed, AttemptFailure why) {
    LOG.log(System.Logger.Level.DEBUG, () -> Text.printable(request.subject + ": " + lastFailure.message()));
    if (why.retry() == Retry.AT_SAME_NODE) {
      setTimer(0, () -> send(failed.endpoint(), Optional.of(failed)));
      return;
    }
    int rounds = ++failures / transport.endpoints().count();
    boolean endsRound = failures % transport.endpoints().count() == 0;
    failed.endpoint().connections().leaveAddress(turn);
    Endpoint next = transport.endpoints().after(failed.endpoint());
    setTimer(endsRound ? BETWEEN_ROUNDS.nanosAfter(rounds - 1) : 0, () -> send(next, Optional.of(failed)));
  }

  private boolean isLatest(Attempt attempt) {
    return !hasEnded && latest.equals(Optional.of(attempt));
  }

  private void setTimer(long delayNanos, Runnable task) {
    timer.cancel();
    if (!hasEnded) {
      timer = transport.tasks().after(Math.min(delayNanos, deadlineNanos - System.nanoTime()), task);
    }
  }

  private void onTimeLimit() {
    Failure last;
    synchronized (this) {
      last = lastFailure;
    }
    fail(last.with(Kind.UNAVAILABLE, "no result within " + transport.timeout().toMillis() + " ms; " + last.message()),
        false);
  }

  /** If any copy of a write may have been applied, its outcome is unknown, even if a later copy was certainly refused. */
  void fail(Failure failure, boolean coversAllCopies) {
    if (!stop()) {
      return;
    }
    boolean isUnknown = request.isWrite && !coversAllCopies && mayBeApplied();
    release(!isUnknown);
    RuntimeException exception = transport.exceptionFor(isUnknown
        ? failure.with(Kind.OUTCOME_UNKNOWN, request.subject + " may or may not have been applied: " + failure.message())
        : failure.with(failure.kind(), request.subject + ": " + failure.message()));
    if (failure.kind() == Kind.CLOSED && request.isBackground()) {
      report.cancel();
    } else {
      report.end(exception);
    }
    result.completeExceptionally(exception);
  }

  /** Does nothing if the call has ended before. */
  void cancel() {
    if (end(false)) {
      report.cancel();
    }
  }

  private synchronized boolean mayBeApplied() {
    return hasLostCopy || open.stream().anyMatch(Attempt::mayBeApplied);
  }

  /** Returns false if the call has ended before. */
  private boolean end(boolean isOutcomeKnown) {
    if (!stop()) {
      return false;
    }
    release(isOutcomeKnown);
    return true;
  }

  /** Afterwards no further copy leaves. Returns false if the call has ended before. */
  private boolean stop() {
    List<Attempt> useless;
    synchronized (this) {
      if (hasEnded) {
        return false;
      }
      hasEnded = true;
      timer.cancel();
      useless = List.copyOf(open);
    }
    useless.forEach(Attempt::withdraw);
    return true;
  }

  private void release(boolean isOutcomeKnown) {
    synchronized (this) {
      stamp.filter(used -> isOutcomeKnown && request.stamp.isEmpty()).ifPresent(transport.sessions()::giveBack);
    }
    transport.onEnded(this);
  }
}
