package io.flotilla.etcd.socket;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.etcd.gateway.Gateway;
import io.flotilla.etcd.gateway.Sink;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.EtcdException;
import io.flotilla.etcd.wire.Method;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * What a call has in common in gRPC and in JSON: it stands between an {@link Outlet} and the gateway, and changes
 * threads for both.
 */
abstract class PortCall implements Incoming, Sink {
  /**
   * An error can follow so few unsent bytes. More of them are dropped, because the gateway no longer counts their
   * memory.
   */
  private static final int MAX_UNSENT_AT_ERROR = 4 * 1024;
  private static final EtcdError TOO_SLOW = EtcdError.ofFlotilla(Code.DEADLINE_EXCEEDED,
      "a request must arrive completely within %d s".formatted(Requests.ARRIVAL_LIMIT.toSeconds()));

  final Requests requests;
  final Method method;
  final Outlet outlet;
  final Gateway.Exchange exchange;
  private final Head head;
  private final Peer peer;
  private final long openedNanos = System.nanoTime();
  /** The memory of the request that is arriving. */
  private Optional<RequestMemory.Share> arriving = Optional.empty();
  private OptionalLong arrivingSinceNanos;
  private boolean takesInput = true;
  private boolean isAnswered;
  private boolean isWithinMessage;
  private long unsentBytes;

  @SuppressWarnings("this-escape") // The gateway uses its sink only after the first request.
  PortCall(Requests requests, Method method, Head head, Outlet outlet) {
    this.requests = requests;
    this.method = method;
    this.outlet = outlet;
    this.head = head;
    peer = head.peer();
    exchange = requests.gateway().open(method, head.metadata(), this);
    arrivingSinceNanos = method.hasManyRequests() ? OptionalLong.empty() : OptionalLong.of(System.nanoTime());
  }

  /** Passes on the requests that have arrived, as far as there is room. It may throw an {@link EtcdException}. */
  abstract void readRequests();

  abstract CompletionStage<Void> writePiece(Piece piece);

  /** Ends the response, which is between two messages. */
  abstract void writeEnd(Optional<EtcdError> error);

  // Requests

  final boolean takesInput() {
    return takesInput;
  }

  final void maybeRead() {
    try {
      if (takesInput) {
        readRequests();
      }
    } catch (EtcdException refused) {
      refuse(refused.error());
    }
  }

  /**
   * Reserves the memory for the arriving request at the first call. Once there is room, {@link #readRequests} runs
   * again.
   */
  final boolean isAdmitted(long requestBytes) {
    if (arriving.isEmpty()) {
      arriving = Optional.of(requests.memory().take(requestBytes, () -> peer.execute(this::maybeRead)));
      arrivingSinceNanos = OptionalLong.of(System.nanoTime());
    }
    return arriving.get().isAdmitted();
  }

  /** Gives the gateway what has arrived. Its memory is released when the gateway has answered. */
  final CompletionStage<Void> pass(List<Record> messages, int sizeBytes) {
    RequestMemory.Share share = arriving.orElseThrow();
    share.shrinkTo(sizeBytes);
    arriving = Optional.empty();
    arrivingSinceNanos = OptionalLong.empty();
    CompletionStage<Void> handled = completedFuture(null);
    for (Record message : messages) {
      CompletionStage<Void> next = exchange.receive(message);
      handled = handled.thenCompose(_ -> next);
    }
    return handled.thenRun(share::release);
  }

  final void execute(Runnable task) {
    boolean _ = peer.execute(task);
  }

  final void refuse(EtcdError error) {
    endInput();
    exchange.fail(error);
  }

  private void endInput() {
    takesInput = false;
    arriving.ifPresent(RequestMemory.Share::release);
    arriving = Optional.empty();
  }

  /** A stream may be silent for any time, but only if its caller has a name. */
  @Override
  public final void checkArrival() {
    if (takesInput && arrivingSinceNanos.isPresent() && isLate(arrivingSinceNanos.getAsLong())) {
      refuse(arriving.filter(share -> !share.isAdmitted()).isPresent() ? EtcdError.TOO_MANY_REQUESTS : TOO_SLOW);
    } else if (takesInput && isLate(openedNanos)) {
      requests.recognise(head).ifPresent(this::refuse);
    }
  }

  private static boolean isLate(long sinceNanos) {
    return System.nanoTime() - sinceNanos > Requests.ARRIVAL_LIMIT.toNanos();
  }

  @Override
  public final void onClosed() {
    endInput();
    requests.onCallClosed();
    if (!isAnswered) {
      exchange.fail(EtcdError.CANCELLED);
    }
  }

  // Responses

  @Override
  public final CompletionStage<Void> write(Piece piece) {
    CompletableFuture<Void> written = new CompletableFuture<>();
    int sizeBytes = piece.bytes().length;
    boolean isRunning = peer.execute(() -> {
      isAnswered = piece.endsCall();
      isWithinMessage = !piece.isLast();
      unsentBytes += sizeBytes;
      var _ = writePiece(piece).thenRun(() -> {
        unsentBytes -= sizeBytes;
        written.complete(null);
      });
    });
    return isRunning ? written : completedFuture(null);
  }

  @Override
  public final void end(Optional<EtcdError> error) {
    execute(() -> {
      boolean wasAnswered = isAnswered;
      isAnswered = true;
      endInput();
      if (error.isPresent() && (isWithinMessage || unsentBytes > MAX_UNSENT_AT_ERROR)) {
        outlet.abort();
      } else if (!wasAnswered) {
        writeEnd(error);
      }
    });
  }
}
