package io.flotilla.cluster.client;

import com.typesafe.config.Config;
import java.time.Duration;

/**
 * Timeouts and memory limits of a {@link GroupRouter}.
 *
 * @param attemptTimeout after this time without a reply, a request is sent again
 * @param silenceTimeout if a leader with unanswered requests sends nothing for this time, all replicas are asked whether they are the leader
 * @param maxPendingAnswerBytes maximum total size of the replies expected from a group at a time
 * @param largestAnswerBytes maximum size of one reply
 * @param maxCommandBytes a larger command is refused before it is sent
 * @param maxMessageBytes the same for any request. Remoting would drop it, and its caller would wait until the timeout
 */
public record RoutingSettings(Duration attemptTimeout, Duration silenceTimeout, long maxPendingAnswerBytes, long largestAnswerBytes,
    long maxCommandBytes, long maxMessageBytes) {
  /** The headers of a message and of its envelope. */
  public static final long AROUND_MESSAGE_BYTES = 16 * 1024;

  /** Without limits for requests. */
  public RoutingSettings(Duration attemptTimeout, Duration silenceTimeout, long maxPendingAnswerBytes, long largestAnswerBytes) {
    this(attemptTimeout, silenceTimeout, maxPendingAnswerBytes, largestAnswerBytes, Long.MAX_VALUE, Long.MAX_VALUE);
  }

  /**
   * Adds the limits for requests.
   *
   * @param system the configuration of the router's actor system
   * @param commandBytes the replicas' limit, as far as it is known here
   */
  public RoutingSettings limitedBy(Config system, long commandBytes) {
    long messageBytes = system.getBytes("pekko.remote.artery.advanced.maximum-large-frame-size") - AROUND_MESSAGE_BYTES;
    return new RoutingSettings(attemptTimeout, silenceTimeout, maxPendingAnswerBytes, largestAnswerBytes,
        Math.min(commandBytes, messageBytes), messageBytes);
  }
}
