package io.flotilla.net;

import java.time.Duration;
import org.apache.pekko.io.Inet;

/** The limits of a port that Pekko opens. This is a socket option, so that it reaches {@link TcpTap} with the command to bind. */
public final class PortRules extends Inet.AbstractSocketOption {
  private final ConnectionLimit limit;
  private final Duration timeout;
  private final boolean countsBytes;

  private PortRules(ConnectionLimit limit, Duration timeout, boolean countsBytes) {
    this.limit = limit;
    this.timeout = timeout;
    this.countsBytes = countsBytes;
  }

  /** A connection is in use once it has sent a byte, and is closed if it sends none for this long. */
  static PortRules byBytes(ConnectionLimit limit, Duration timeout) {
    return new PortRules(limit, timeout, true);
  }

  /** A connection is closed unless the port's protocol calls {@link ConnectionLimit#handOver} within this time. */
  public static PortRules untilHandedOver(ConnectionLimit limit, Duration timeout) {
    return new PortRules(limit, timeout, false);
  }

  ConnectionLimit limit() {
    return limit;
  }

  Duration timeout() {
    return timeout;
  }

  boolean countsBytes() {
    return countsBytes;
  }
}
