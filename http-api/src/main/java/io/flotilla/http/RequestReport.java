package io.flotilla.http;

import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.Refusal;
import io.flotilla.traffic.RequestListener;
import io.flotilla.traffic.ServedRequest;
import io.flotilla.traffic.ServedRequest.Kind;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Collects what the node's {@link RequestListener} learns of one request. The stages of a request use it one after the
 * other, so it needs no lock. The sizes are those of the target and the bodies.
 */
public final class RequestReport {
  private final RequestListener listener;
  private final ClientAddress address;
  private final long startedNanos = System.nanoTime();
  private Optional<Call> call = Optional.empty();
  private Kind kind = Kind.TIMED;
  private List<String> keys = List.of();
  private String user = "";
  private boolean hasParts;
  private volatile long throttledNanos;

  public RequestReport(RequestListener listener, ClientAddress address) {
    this.listener = listener;
    this.address = address;
  }

  /** An administrative change waits on purpose, because it is answered when the cluster has carried it out. */
  public void onRouted(Call routed) {
    call = Optional.of(routed);
    RequiredPermission required = routed.route().required();
    if ((required == RequiredPermission.OPERATE || required == RequiredPermission.ADMIN) && !routed.isRead()) {
      markWaiting();
    }
  }

  public void onIdentified(Caller caller) {
    user = caller.name();
  }

  public void onKey(String used) {
    onKeys(List.of(used));
  }

  /** The first call counts. Without any, the report has the key that {@link TargetKeys} finds. */
  public void onKeys(List<String> used) {
    if (keys.isEmpty()) {
      keys = used;
    }
  }

  /** The lines of a pipeline begin to wait together, so each reports the latest wait of any of them. */
  void onThrottled(long waitedNanos) {
    throttledNanos = waitedNanos;
  }

  /** The request waits on purpose, so it is never slow. */
  public void markWaiting() {
    kind = Kind.WAITING;
  }

  /** The request itself does not count. Its handler calls {@link #onPartEnded} for each operation in it. */
  public void splitIntoParts() {
    hasParts = true;
  }

  /** Reports one operation. Any thread may call this. */
  public void onPartEnded(String operation, String partKey, long requestBytes, long responseBytes, String status) {
    send(Kind.TIMED, operation, List.of(partKey), requestBytes, responseBytes, status);
  }

  /** For the response to the request, or to one of its operations. Any thread may call this. */
  public void maybeReportRefusal(Response response) {
    if (response.refusal().isPresent()) {
      Refusal.Cause cause = response.refusal().get();
      listener.onRefused(call.map(routed -> cause.in(routed.route().toString())).orElse(cause).of(ClientPort.REST, address, user));
    }
  }

  /** Reports the request, and returns the response to send. That reports the bytes of a stream as they flow. */
  public Response onAnswered(long requestBytes, Response response, boolean sendsContent) {
    maybeReportRefusal(response);
    if (hasParts) {
      return response;
    }
    if (keys.isEmpty() && call.isPresent()) {
      keys = List.of(TargetKeys.of(call.get()));
    }
    String operation = call.isPresent() ? call.get().route().toString() : "unknown";
    long responseBytes = sendsContent && response.content() instanceof Content.Whole whole ? whole.bytes().length : 0;
    send(kind, operation, keys, requestBytes, responseBytes, Integer.toString(response.status()));
    call = Optional.empty(); // A stream must not keep the request's headers in memory.
    return response.content() instanceof Content.Streamed(var type, var pieces, boolean endsSoon, var length)
        ? response.withContent(new Content.Streamed(type, counted(operation, pieces), endsSoon, length))
        : response;
  }

  private Pieces counted(String operation, Pieces pieces) {
    return new Pieces() {
      @Override
      public CompletionStage<Optional<byte[]>> next() {
        return pieces.next().thenApply(piece -> {
          if (piece.isPresent() && piece.get().length > 0) {
            send(Kind.STREAMED, operation, keys, 0, piece.get().length, "");
          }
          return piece;
        });
      }

      @Override
      public void close() {
        pieces.close();
      }
    };
  }

  private void send(Kind as, String operation, List<String> usedKeys, long requestBytes, long responseBytes, String status) {
    listener.onServed(new ServedRequest(ClientPort.REST, as, operation, usedKeys, user, address, requestBytes,
        responseBytes, status, System.nanoTime() - startedNanos, throttledNanos));
  }
}
