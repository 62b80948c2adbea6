package io.flotilla.client;

import io.flotilla.client.internal.Reporter;
import io.flotilla.client.internal.Request;
import io.flotilla.client.internal.Transport;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Gives a lease or a place in a lock back to the store. It is repeated beyond the time limit of a call, because other
 * programs would otherwise wait for the whole TTL. From its creation on, the client's close waits for it.
 */
final class Release {
  private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

  private final Transport transport;
  private final Request<Void> request;
  private final BooleanSupplier isWorthRepeating;
  /** Begins on the caller's thread, although another one may send the request. */
  private final Reporter.Report firstReport;
  private final CompletableFuture<Void> firstCall = new CompletableFuture<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  Release(Transport transport, Request<Void> request, BooleanSupplier isWorthRepeating) {
    this.transport = transport;
    this.request = request.releasing();
    this.isWorthRepeating = isWorthRepeating;
    this.firstReport = transport.reporter().begin(request.operation());
    transport.releases().add(ended);
  }

  void send() {
    follow(transport.send(request, firstReport));
  }

  private void follow(CompletableFuture<Void> call) {
    Futures.whenEnded(call, (_, failure) -> {
      if (failure == null) {
        firstCall.complete(null);
        ended.complete(null);
        return;
      }
      firstCall.completeExceptionally(failure);
      if (Failures.isPassing(failure) && !transport.isClosed() && isWorthRepeating.getAsBoolean()) {
        transport.tasks().after(RETRY_PAUSE.toNanos(), () -> follow(transport.send(request)));
      } else {
        ended.completeExceptionally(failure);
      }
    });
  }

  /** Ends within the time limit of a call. Cancelling it does not stop the release. */
  CompletableFuture<Void> firstCall() {
    return firstCall;
  }

  /** The result of the last call. */
  CompletableFuture<Void> ended() {
    return ended;
  }
}
