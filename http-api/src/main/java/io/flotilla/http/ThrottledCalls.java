package io.flotilla.http;

import io.flotilla.cluster.throttle.Demand;
import io.flotilla.cluster.throttle.Demand.Kind;
import io.flotilla.cluster.throttle.Throttle;
import io.flotilla.cluster.throttle.Ticket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Lets the reads and writes of data wait for their user's turn. Thread-safe. */
public final class ThrottledCalls {
  private static final Problem REFUSED =
      Problem.overloaded("this user has too many requests in progress, and is throttled", "flotilla.admission.enabled");
  private static final Problem LATE_WRITE = Problem.outcomeUnknown("the request was throttled, and has then timed out");
  /** A shorter wait is not worth a timer. */
  private static final long NOTABLE_WAIT_NANOS = Duration.ofMillis(100).toNanos();

  private final Throttle throttle;
  private final Duration timeout;
  private final Executor workers;

  /** A large write continues on {@code workers}. Otherwise its encoding would delay the other connections of its thread. */
  ThrottledCalls(Throttle throttle, Duration timeout, Executor workers) {
    this.throttle = throttle;
    this.timeout = timeout;
    this.workers = workers;
  }

  /** The time limit of a request. */
  public Duration timeout() {
    return timeout;
  }

  public Route.Handler reading(Route.Handler handler) {
    return call -> respond(call, Kind.READ, 0, () -> handler.handle(call));
  }

  public Route.Handler scanning(Route.Handler handler) {
    return call -> respond(call, Kind.SCAN, 0, () -> handler.handle(call));
  }

  /** For a write without a body. */
  public Route.Handler writing(long bytes, Route.Handler handler) {
    return call -> write(call, bytes, () -> handler.handle(call));
  }

  /** Call this once the body has arrived. Otherwise a slow client would hold a part of the window. */
  public CompletionStage<Response> write(Call call, long bytes, Supplier<CompletionStage<Response>> work) {
    return respond(call, Kind.ofWrite(bytes), bytes, work);
  }

  public CompletionStage<Response> respond(Call call, Kind kind, long bytes, Supplier<CompletionStage<Response>> work) {
    return run(call, kind, bytes, work, (ticket, response) -> {
      if (!kind.isWrite()) {
        ticket.onRead(response.bytes().length);
      } else if (response.status() < Problem.Kind.BAD_REQUEST.status) {
        ticket.onWritten();
      }
    });
  }

  /**
   * Runs the work in its turn. The result fails with a {@link RefusedException} if that does not come in time.
   *
   * @param measure reports a success to its ticket
   */
  public <T> CompletionStage<T> run(Call call, Kind kind, long bytes, Supplier<CompletionStage<T>> work, BiConsumer<Ticket, T> measure) {
    ClientConnection connection = call.request().connection();
    Ticket ticket = throttle.enter(new Demand(connection.tenant(), kind, bytes, timeout, connection::awaitsResponse));
    Function<Boolean, CompletionStage<T>> inTurn = isAdmitted -> {
      call.request().report().onThrottled(ticket.waitedNanos());
      if (!isAdmitted) {
        throw REFUSED.refused();
      }
      return withinTimeLeft(ticket, kind.isWrite() ? LATE_WRITE : REFUSED, work.get());
    };
    return ticket.serve(kind == Kind.LARGE_WRITE ? workers : connection.thread(), inTurn, measure);
  }

  /** The store's own timeout begins only after the wait. */
  private static <T> CompletionStage<T> withinTimeLeft(Ticket ticket, Problem late, CompletionStage<T> result) {
    if (ticket.waitedNanos() < NOTABLE_WAIT_NANOS) {
      return result;
    }
    return result.toCompletableFuture().thenApply(Optional::of)
        .completeOnTimeout(Optional.empty(), ticket.timeLeft().toNanos(), TimeUnit.NANOSECONDS)
        .thenApply(inTime -> inTime.orElseThrow(late::refused));
  }
}
