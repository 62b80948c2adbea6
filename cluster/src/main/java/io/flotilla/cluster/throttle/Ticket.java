package io.flotilla.cluster.throttle;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** A request's place in a queue, and then its part of the window. The port must end it with one of the last three methods. Thread-safe. */
public final class Ticket {
  private static final CompletableFuture<Boolean> ADMITTED = CompletableFuture.completedFuture(true);

  final Demand demand;
  final Flow flow;
  final long arrivedNanos;
  final CompletableFuture<Boolean> turn;
  private final Throttle throttle;
  private final boolean isQueued;
  // The throttle's lock guards these.
  long cost;
  /** When it was admitted or refused. */
  long leftNanos;

  Ticket(Throttle throttle, Demand demand, Flow flow, long arrivedNanos, boolean isQueued) {
    this.throttle = throttle;
    this.demand = demand;
    this.flow = flow;
    this.arrivedNanos = arrivedNanos;
    this.isQueued = isQueued;
    leftNanos = arrivedNanos;
    turn = isQueued ? new CompletableFuture<>() : ADMITTED;
  }

  /** If so, the request must wait for its {@link #turn}. */
  public boolean isQueued() {
    return isQueued;
  }

  /**
   * True if the request may be sent, and false if it must never be. It completes on the thread that ends another ticket, so
   * continue on an executor.
   */
  public CompletionStage<Boolean> turn() {
    return turn;
  }

  /**
   * Continues in the request's turn, and then ends this ticket.
   *
   * @param afterWait runs {@code inTurn} if the request is queued
   * @param inTurn gets the result of {@link #turn}
   * @param measure reports a success by {@link #onWritten} or {@link #onRead}
   */
  public <T> CompletionStage<T> serve(Executor afterWait, Function<Boolean, CompletionStage<T>> inTurn, BiConsumer<Ticket, T> measure) {
    return (isQueued ? turn.thenComposeAsync(inTurn, afterWait) : turn.thenCompose(inTurn)).whenComplete((result, failure) -> {
      if (failure == null) {
        measure.accept(this, result);
      }
      close();
    });
  }

  /** The time in the queue so far. */
  public long waitedNanos() {
    return isQueued ? throttle.waitedNanos(this) : 0;
  }

  /** What the wait has left of the request's timeout. */
  public Duration timeLeft() {
    return demand.timeout().minusNanos(waitedNanos());
  }

  /** For an admitted batch of writes that has grown since it arrived. */
  public void resize(long bytes) {
    throttle.resize(this, bytes);
  }

  /** The write has passed through the log. The latency of a mere refusal would make the disk seem faster than it is. */
  public void onWritten() {
    throttle.onWritten(this);
  }

  /** Call this before the client reads the response. */
  public void onRead(long responseBytes) {
    throttle.onRead(this, responseBytes);
  }

  /** The request has failed, or is dropped. This does nothing if the ticket has ended. */
  public void close() {
    throttle.close(this);
  }

  /** A quarter of the timeout remains for the work. Otherwise a full queue would turn each write into an unknown outcome. */
  boolean isHopeless(long nowNanos) {
    return nowNanos - arrivedNanos > demand.timeout().toNanos() / 4 * 3 || !demand.isWanted().getAsBoolean();
  }
}
