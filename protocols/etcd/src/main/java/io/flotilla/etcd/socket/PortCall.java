package io.flotilla.etcd.socket;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.etcd.gateway.Gateway;
import io.flotilla.etcd.gateway.Sink;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.EtcdException;
import io.flotilla.etcd.wire.Method;
import io.flotilla.etcd.wire.Request;
import io.flotilla.port.budget.Share;
import io.flotilla.traffic.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a call has in common in gRPC and in JSON: it stands between an {@link Outlet} and the gateway, and changes
 * threads for both.
 */
abstract class PortCall implements Incoming, Sink {
  private static final Logger LOG = LoggerFactory.getLogger(EtcdPort.class);
  private static final int TINY_BYTES = 64;
  /**
   * An error can follow so few unsent bytes. More of them are dropped, because the gateway no longer counts their
   * memory.
   */
  private static final int MAX_UNSENT_AT_ERROR = 4 * 1024;
  private static final EtcdError TOO_SLOW = EtcdError.refusal(Code.DEADLINE_EXCEEDED, Refusal.Kind.LIMIT,
      "a request must arrive completely within %d s".formatted(Requests.ARRIVAL_LIMIT.toSeconds()));
  private static final EtcdError STALLED = EtcdError.refusal(Code.UNAVAILABLE, Refusal.Kind.LIMIT,
      "the client has stopped sending or reading, and other clients need the memory of its request");
  /** What a client may send before it notices that nothing is read. */
  private static final int WINDOW_BYTES = 64 * 1024;
  /** The objects around one request. */
  private static final int OVERHEAD_BYTES = 512;

  final Requests requests;
  final Method method;
  final Outlet outlet;
  final Gateway.Exchange exchange;
  private final Head head;
  private final Peer peer;
  private final long openedNanos = System.nanoTime();
  private final Share place;
  /** The memory of the request that is arriving. */
  private Optional<Share> arriving = Optional.empty();
  /** The memory of the bytes that arrive while the call does not read. */
  private Optional<Share> paused = Optional.empty();
  /** The memory of the requests that the gateway has. It stays until the client has read their answers. */
  private final List<Share> passed = new ArrayList<>();
  private boolean awaitsClient;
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
    place = peer.accounts.calls().newShare();
    exchange = requests.gateway().open(method, head.metadata(), peer.tenant(), peer.accounts.answers(), this);
    head.report().onOpened(exchange::throttledNanos);
    arrivingSinceNanos = method.hasManyRequests() ? OptionalLong.empty() : OptionalLong.of(System.nanoTime());
  }

  /** Passes on the requests that have arrived, as far as there is room. It may throw an {@link EtcdException}. */
  abstract void readRequests();

  abstract CompletionStage<Void> writePiece(Piece piece);

  /** Ends the response, which is between two messages. */
  abstract void writeEnd(Optional<EtcdError> error);

  /** Whether more of the latest piece is to follow. */
  boolean isInsidePiece() {
    return false;
  }

  // Requests

  /** False if the port has too many calls. */
  final boolean tryTakePlace() {
    boolean hasPlace = place.tryGrow(1);
    peer.openCalls.addAndGet((int) place.bytes());
    return hasPlace;
  }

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
   * Counts the bytes of the arriving request. Without room, the call pauses, and {@link #readRequests} runs again once
   * there is room.
   *
   * @param announcedBytes the most that the request can have
   */
  final boolean hasRoom(long arrivedBytes, long announcedBytes) {
    if (arriving.isEmpty()) {
      arriving = Optional.of(peer.accounts.requests().newShare(this::onStalled));
      arrivingSinceNanos = OptionalLong.of(System.nanoTime());
    }
    Share share = arriving.get();
    if (awaitsClient) {
      share.setAwaitsClient(false);
    }
    boolean hasRoom = share.growTo(OVERHEAD_BYTES + arrivedBytes, OVERHEAD_BYTES + announcedBytes, () -> execute(this::maybeRead));
    awaitsClient = hasRoom && arrivedBytes < announcedBytes;
    if (awaitsClient) {
      share.setAwaitsClient(true);
    }
    if (!hasRoom) {
      pause(method.hasManyRequests() ? WINDOW_BYTES : Math.min(announcedBytes, WINDOW_BYTES)).setAwaitsClient(false);
    }
    return hasRoom;
  }

  final void onReceived(int bytes) {
    head.report().onReceived(bytes);
    arriving.ifPresent(share -> share.onMoved(bytes));
  }

  /** The client chooses the order of its streams. Only {@link #checkArrival} ends a request that never gets its turn. */
  @Override
  public final void onConnectionReceived(long bytes) {
    arriving.ifPresent(share -> share.onMoved(bytes));
  }

  /** Reads no more requests until the client has taken earlier responses. */
  final void awaitReader() {
    pause(WINDOW_BYTES).setAwaitsClient(true);
  }

  private Share pause(long comingBytes) {
    if (paused.isEmpty()) {
      paused = Optional.of(peer.accounts.paused().newShare(this::onStalled));
      Requests.NO_MEMORY.unless(paused.get().tryGrow(OVERHEAD_BYTES + comingBytes));
      outlet.setReading(false);
    }
    return paused.get();
  }

  final void resume() {
    endPause();
    outlet.setReading(true);
  }

  private void endPause() {
    paused.ifPresent(Share::close);
    paused = Optional.empty();
  }

  private void onStalled() {
    execute(() -> refuse(STALLED));
  }

  /** The request has arrived completely. Returns its memory, which the caller must pass on or close. */
  final Share endArrival(int sizeBytes) {
    Share share = arriving.orElseThrow();
    share.shrink(Math.max(0, share.bytes() - sizeBytes - OVERHEAD_BYTES));
    passed.removeIf(earlier -> earlier.bytes() == 0);
    passed.add(share);
    if (unsentBytes > 0) {
      share.setAwaitsClient(true);
    }
    arriving = Optional.empty();
    arrivingSinceNanos = OptionalLong.empty();
    return share;
  }

  /** Gives the gateway what has arrived. Its memory is released when the gateway has answered. */
  final CompletionStage<Void> pass(List<Request> messages, Share share) {
    CompletionStage<Void> handled = completedFuture(null);
    for (Request message : messages) {
      head.report().onRequest(message);
      CompletionStage<Void> next = exchange.receive(message);
      handled = handled.thenCompose(_ -> next);
    }
    return handled.thenRun(share::close);
  }

  /** The error for the client. A failure that is no {@link EtcdException} is a bug, and is logged. */
  static EtcdError errorOf(Throwable failure) {
    return EtcdError.in(failure).orElseGet(() -> {
      LOG.error("A request at etcd's port has failed", failure);
      return EtcdError.BUG;
    });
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
    arriving.ifPresent(Share::close);
    arriving = Optional.empty();
    endPause();
  }

  /** A stream may be silent for any time, but only if its caller has a name or needs none. */
  @Override
  public final void checkArrival() {
    if (takesInput && arrivingSinceNanos.isPresent() && isLate(arrivingSinceNanos.getAsLong())) {
      refuse(arriving.filter(Share::awaitsRoom).isPresent() ? Requests.NO_MEMORY : TOO_SLOW);
    } else if (takesInput && isLate(openedNanos) && method != Method.HEALTH_WATCH) {
      requests.recognise(head).ifPresent(this::refuse);
    }
  }

  private static boolean isLate(long sinceNanos) {
    return System.nanoTime() - sinceNanos > Requests.ARRIVAL_LIMIT.toNanos();
  }

  @Override
  public final void onClosed() {
    endInput();
    peer.openCalls.addAndGet((int) -place.bytes());
    place.close();
    if (!isAnswered) {
      head.report().onEnded(Code.CANCELLED);
      exchange.fail(EtcdError.CANCELLED);
    }
  }

  // Responses

  @Override
  public final CompletionStage<Void> write(Piece piece) {
    CompletableFuture<Void> written = new CompletableFuture<>();
    int sizeBytes = piece.bytes().length;
    requests.metrics().sent(sizeBytes);
    boolean isRunning = peer.execute(() -> {
      isAnswered = piece.endsCall();
      isWithinMessage = !piece.isLast();
      head.report().onSent(sizeBytes);
      if (piece.endsCall()) {
        head.report().onEnded(Code.OK);
      }
      addUnsent(sizeBytes);
      var _ = writePiece(piece).thenRun(() -> {
        addUnsent(-sizeBytes);
        written.complete(null);
      });
    });
    return isRunning ? written : completedFuture(null);
  }

  /** A stream may have hundreds of renewals open. If each tiny answer visited them all, their cost would be quadratic. */
  private void addUnsent(long bytes) {
    boolean wasWaiting = unsentBytes > 0;
    unsentBytes += bytes;
    if (wasWaiting && unsentBytes > 0 && Math.abs(bytes) <= TINY_BYTES) {
      return;
    }
    for (Share share : passed) {
      share.setAwaitsClient(unsentBytes > 0);
      if (bytes < 0) {
        share.onMoved(-bytes);
      }
    }
  }

  /** A call with nothing to send gains no time. It may hold memory while it waits for more, and only a stall ends that. */
  @Override
  public final void onConnectionSent(long bytes) {
    if (unsentBytes > 0) {
      exchange.onConnectionSent(bytes);
      passed.forEach(share -> share.onMoved(bytes));
      paused.ifPresent(share -> share.onMoved(bytes));
    }
  }

  @Override
  public final void onIdentified() {
    execute(() -> {
      if (peer.link.channel().isOpen()) {
        var _ = requests.recognise(head);
      }
    });
  }

  @Override
  public final void onWatcherRefused(EtcdError error) {
    execute(() -> head.report().maybeReportRefusal(error));
  }

  @Override
  public final void end(Optional<EtcdError> error) {
    execute(() -> {
      error.ifPresentOrElse(head.report()::onFailed, () -> head.report().onEnded(Code.OK));
      boolean wasAnswered = isAnswered;
      isAnswered = true;
      endInput();
      if (error.isPresent() && (isWithinMessage || isInsidePiece() || unsentBytes > MAX_UNSENT_AT_ERROR)) {
        outlet.abort();
      } else if (!wasAnswered) {
        writeEnd(error);
      }
    });
  }
}
