package io.flotilla.s3;

import io.flotilla.cluster.access.S3KeyClient;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.Refusal;
import io.flotilla.traffic.Refusal.Kind;
import io.flotilla.traffic.RequestListener;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Reports why one request was refused, for the node's log. Only its first refusal counts. Otherwise one DeleteObjects could use up
 * the lines of all clients. Thread-safe.
 */
final class RefusalReport {
  private final RequestListener listener;
  private final ClientAddress client;
  private final AtomicBoolean isReported = new AtomicBoolean();
  private volatile String user = "";
  private volatile boolean isIdentified;

  RefusalReport(RequestListener listener, ClientAddress client) {
    this.listener = listener;
    this.client = client;
  }

  /** Only a text in the form of an id is shown, because a user may put the secret where the id belongs. */
  void onClaimed(String accessKeyId) {
    user = S3KeyClient.isId(accessKeyId) ? accessKeyId : "";
  }

  /** An imported id has any form, so it is shown only if its key exists. */
  void onKeyFound(String accessKeyId) {
    user = accessKeyId;
  }

  void onIdentified(String name) {
    user = name;
    isIdentified = true;
  }

  /** Ignores other errors, such as a missing key, a failed condition or an outage. */
  void onError(S3Exception error) {
    if (error.error() == S3Error.REQUEST_TIMEOUT) {
      onTimedOut(error.reason());
    } else {
      error.kind().or(() -> usualKindOf(error)).ifPresent(kind -> send(kind, error.reason(), error.setting()));
    }
  }

  /** The client has been silent for too long. */
  void onTimedOut(String reason) {
    send(Kind.LIMIT, reason, S3Settings.SILENCE_TIMEOUT);
  }

  /** The port closes the connection to make room. */
  void onStalled() {
    send(Kind.LIMIT, "The client has stalled, and other requests need its memory", "");
  }

  private Optional<Kind> usualKindOf(S3Exception error) {
    return switch (error.error()) {
      case AUTHORIZATION_HEADER_MALFORMED, AUTHORIZATION_QUERY_PARAMETERS_ERROR, INVALID_ACCESS_KEY_ID, REQUEST_TIME_TOO_SKEWED,
          SIGNATURE_DOES_NOT_MATCH -> Optional.of(Kind.CREDENTIALS);
      case ACCESS_DENIED -> Optional.of(isIdentified ? Kind.PERMISSION : Kind.CREDENTIALS);
      case ACCESS_FORBIDDEN -> Optional.of(Kind.PERMISSION);
      case ENTITY_TOO_LARGE, ENTITY_TOO_SMALL, INSUFFICIENT_STORAGE, KEY_TOO_LONG_ERROR, MAX_POST_PRE_DATA_LENGTH_EXCEEDED,
          METADATA_TOO_LARGE, QUOTA_EXCEEDED, REQUEST_HEADER_SECTION_TOO_LARGE, TOO_MANY_BUCKETS, TOO_MANY_PARTS ->
          Optional.of(Kind.LIMIT);
      case NOT_IMPLEMENTED -> Optional.of(Kind.UNSUPPORTED);
      default -> Optional.empty();
    };
  }

  private void send(Kind kind, String reason, String setting) {
    if (!isReported.getAndSet(true)) {
      listener.onRefused(new Refusal(ClientPort.S3, kind, client, user, reason, setting));
    }
  }
}
