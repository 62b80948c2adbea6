package io.flotilla.zookeeper.gateway;

import io.flotilla.cluster.throttle.Demand;
import io.flotilla.cluster.throttle.Demand.Kind;
import io.flotilla.cluster.throttle.Ticket;
import io.flotilla.zookeeper.tree.TreeReply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Lets the next request batch of a connection wait for its user's turn. The later ones wait behind it, which keeps the session's order. */
final class BatchThrottle {
  private final GatewayContext gateway;
  private final Connection connection;
  private final Runnable proceed;
  private Optional<Ticket> ticket = Optional.empty();
  private boolean isWaiting;

  BatchThrottle(GatewayContext gateway, Connection connection, Runnable proceed) {
    this.gateway = gateway;
    this.connection = connection;
    this.proceed = proceed;
  }

  /** Whether the next batch may leave now. If not, the connection proceeds in its turn, or is closed. */
  boolean admits(RequestQueue requests) {
    Waiting.Kind kind = requests.first().kind();
    if (kind == Waiting.Kind.READ && connection.isClientGone()) {
      release(); // The read is dropped, so its ticket must not serve the write behind it.
    } else if (ticket.isEmpty() && kind == Waiting.Kind.READ) {
      enter(Kind.READ, 0);
    } else if (ticket.isEmpty() && kind.isWrite()) {
      long bytes = sizeOf(requests.nextRun());
      enter(Kind.ofWrite(bytes), bytes);
    }
    return !isWaiting;
  }

  /** A client need not wait for its answers, so its writes stay wanted after it has gone. */
  private void enter(Kind kind, long bytes) {
    Ticket entered = gateway.throttle.enter(new Demand(connection.tenant(), kind, bytes, connection.patience(), () -> true));
    ticket = Optional.of(entered);
    isWaiting = entered.isQueued();
    if (isWaiting) {
      var _ = entered.turn().thenAccept(isAdmitted -> gateway.soon.execute(() -> onTurn(entered, isAdmitted)));
    }
  }

  /** An error for one batch would let the session's later writes take effect without it. So a refusal ends the connection. */
  private void onTurn(Ticket awaited, boolean isAdmitted) {
    if (!ticket.equals(Optional.of(awaited))) {
      return;
    }
    isWaiting = false;
    connection.reports().onThrottled(awaited.waitedNanos());
    if (isAdmitted) {
      proceed.run();
    } else {
      connection.close(CloseReason.THROTTLED);
    }
  }

  boolean isWaiting() {
    return isWaiting;
  }

  /** Returns the time that the batch has for its answer. */
  Duration onSent(List<Waiting> batch) {
    if (ticket.isEmpty()) {
      return connection.patience();
    }
    ticket.get().resize(sizeOf(batch));
    return ticket.get().timeLeft();
  }

  void onOutcome(Waiting.Kind kind, TreeOutcome outcome) {
    if (ticket.isPresent() && outcome instanceof TreeOutcome.Replied(TreeReply.Answers(var answers))) {
      if (kind.isWrite()) {
        ticket.get().onWritten();
      } else {
        ticket.get().onRead(ReadCall.sizeOf(answers));
      }
    }
    release();
  }

  void release() {
    ticket.ifPresent(Ticket::close);
    ticket = Optional.empty();
    isWaiting = false;
  }

  private static long sizeOf(List<Waiting> batch) {
    long bytes = 0;
    for (Waiting request : batch) {
      bytes += request.frameBytes();
    }
    return bytes;
  }
}
