package io.flotilla.client.internal;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** One copy of a request, on its way to one node. It ends once: with an answer, with an error, or by a withdrawal. */
final class Attempt {
  /** Learns how an attempt has ended, unless it was withdrawn. */
  interface Listener {
    void onAnswer(Attempt attempt, Answer answer);

    void onError(Attempt attempt, Throwable error);
  }

  private final Request<?> request;
  private final Optional<Sessions.Stamp> stamp;
  private final Endpoint endpoint;
  private final Listener listener;
  private final AtomicBoolean hasEnded = new AtomicBoolean();
  private final AtomicBoolean hasProgressed = new AtomicBoolean();
  private volatile boolean isWithdrawn;
  private volatile Runnable onWithdrawal = () -> {};
  /** How often the request has left without being refused. */
  private int unrefused;

  Attempt(Request<?> request, Optional<Sessions.Stamp> stamp, Endpoint endpoint, Listener listener) {
    this.request = request;
    this.stamp = stamp;
    this.endpoint = endpoint;
    this.listener = listener;
  }

  Endpoint endpoint() {
    return endpoint;
  }

  boolean hasLine() {
    return request.line.isPresent();
  }

  boolean isVirtual() {
    return request.isOneOfMany && request.wait.isPositive();
  }

  /** Without the stamp. */
  int lineLength() {
    return request.line.orElseThrow().length();
  }

  String line() {
    String operation = request.line.orElseThrow();
    return stamp.map(own -> operation.substring(0, operation.length() - 1)
        + ",\"session\":\"" + own.session() + "\",\"sequence\":" + own.sequence() + '}').orElse(operation);
  }

  Message message() {
    return stamp.map(own -> request.message.withHeader("Flotilla-Session", own.session())
        .withHeader("Flotilla-Sequence", Long.toString(own.sequence()))).orElse(request.message);
  }

  boolean hasEnded() {
    return hasEnded.get();
  }

  /** Call it just before the request is written. If it returns false, the request must not be sent. */
  synchronized boolean depart() {
    if (hasEnded() || (!request.isRepeatable && mayBeApplied())) {
      return false;
    }
    unrefused++;
    return true;
  }

  /** Records the answer to the latest departure, without ending the attempt. */
  synchronized void note(Answer answer) {
    if (answer.isRefusal() && unrefused > 0) {
      unrefused--;
    }
  }

  /** Whether the node may have applied the request, or may still do so. Once the attempt has ended, false is final. */
  synchronized boolean mayBeApplied() {
    return unrefused > 0;
  }

  void answer(Answer answer) {
    if (hasEnded.compareAndSet(false, true)) {
      note(answer);
      listener.onAnswer(this, answer);
    }
  }

  void fail(Throwable error) {
    if (hasEnded.compareAndSet(false, true)) {
      listener.onError(this, error);
    }
  }

  /** The call no longer needs the answer. If the request has left, the node may still apply it. */
  void withdraw() {
    if (hasEnded.compareAndSet(false, true)) {
      onWithdrawn();
    }
  }

  /** Withdraws the attempt unless it may be applied, and returns whether it has done so. */
  boolean maybeRecall() {
    synchronized (this) {
      if (mayBeApplied() || !hasEnded.compareAndSet(false, true)) {
        return false;
      }
    }
    onWithdrawn();
    return true;
  }

  private void onWithdrawn() {
    isWithdrawn = true;
    onWithdrawal.run();
  }

  /** The action frees the connection. It may run twice. */
  void whenWithdrawn(Runnable action) {
    onWithdrawal = action;
    if (isWithdrawn) {
      action.run();
    }
  }

  /** A part of the answer has arrived. */
  void markProgress() {
    hasProgressed.set(true);
  }

  /** Whether a part of the answer has arrived since the last question. */
  boolean takeProgress() {
    return hasProgressed.getAndSet(false);
  }
}
