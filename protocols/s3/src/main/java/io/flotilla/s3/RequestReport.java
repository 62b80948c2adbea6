package io.flotilla.s3;

import io.flotilla.s3.transport.ClientWaits;
import io.flotilla.s3.transport.Exchange;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Target;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.RequestListener;
import io.flotilla.traffic.ServedRequest;
import io.flotilla.traffic.ServedRequest.Kind;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Reports one request to the node's {@link RequestListener}. A large transfer that lasts becomes a stream: its bytes are
 * reported as they flow, and it is slow only if the node fails it. Otherwise a download of an hour would be invisible
 * until its end.
 */
final class RequestReport implements ClientWaits {
  private static final long STREAM_AFTER_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long STREAM_STEP_BYTES = 8 << 20;

  private final RequestListener listener;
  private final Exchange exchange;
  private final ClientWaits next;
  private final LongSupplier clockNanos;
  private final long startNanos;
  private Kind kind = Kind.TIMED;
  private String operation = "Unknown";
  private String key = "";
  private String user = "";
  private long reportedRequestBytes;
  private long reportedResponseBytes;

  /** {@code next} gets all calls of {@link ClientWaits} too. */
  RequestReport(RequestListener listener, Exchange exchange, ClientWaits next, LongSupplier clockNanos) {
    this.listener = listener;
    this.exchange = exchange;
    this.next = next;
    this.clockNanos = clockNanos;
    startNanos = clockNanos.getAsLong();
  }

  /** Of the query, only the prefix is used. The rest may be a signature. */
  void onCall(String title, S3Target target) {
    operation = title;
    onKey(target.bucket(), target.key().isEmpty() ? target.query().getOrDefault("prefix", "") : target.key());
  }

  void onKey(String bucket, String keyInBucket) {
    key = bucket.isEmpty() ? "" : bucket + "/" + keyInBucket;
  }

  void onIdentified(String name) {
    user = name;
  }

  @Override
  public void onWait() {
    next.onWait();
  }

  @Override
  public void onMoved(long bytes) {
    next.onMoved(bytes);
    long unreportedBytes = exchange.receivedBytes() - reportedRequestBytes + exchange.sentBytes() - reportedResponseBytes;
    if (unreportedBytes >= STREAM_STEP_BYTES && clockNanos.getAsLong() - startNanos >= STREAM_AFTER_NANOS) {
      kind = Kind.WAITING;
      send(Kind.STREAMED, "");
    }
  }

  /** {@code isBrokenOff}: the store has failed after the response had begun. */
  void onEnded(boolean isBrokenOff) {
    int status = isBrokenOff ? S3Error.INTERNAL_ERROR.status() : exchange.status();
    boolean hasFailed = status >= S3Error.INTERNAL_ERROR.status();
    send(hasFailed ? Kind.TIMED : kind, isBrokenOff || exchange.isAnswered() ? Integer.toString(status) : "disconnected");
  }

  private void send(Kind as, String status) {
    listener.onServed(new ServedRequest(ClientPort.S3, as, operation, key, user, exchange.client(),
        exchange.receivedBytes() - reportedRequestBytes, exchange.sentBytes() - reportedResponseBytes, status,
        clockNanos.getAsLong() - startNanos));
    reportedRequestBytes = exchange.receivedBytes();
    reportedResponseBytes = exchange.sentBytes();
  }
}
