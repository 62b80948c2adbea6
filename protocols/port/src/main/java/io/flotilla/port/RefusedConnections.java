package io.flotilla.port;

import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.Refusal;
import io.flotilla.traffic.RequestListener;
import java.net.InetSocketAddress;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLException;

/** Reports the connections that a port refuses before it has read a request. Thread-safe. */
public final class RefusedConnections {
  /** For a port that has no clients, or that logs its refusals itself. */
  public static final RefusedConnections UNREPORTED = new RefusedConnections((_, _) -> { }, "");

  private final BiConsumer<ClientAddress, Refusal.Cause> report;
  private final String tlsSetting;

  private RefusedConnections(BiConsumer<ClientAddress, Refusal.Cause> report, String tlsSetting) {
    this.report = report;
    this.tlsSetting = tlsSetting;
  }

  /** {@code tlsSetting} is the block with the port's certificate. */
  public static RefusedConnections of(ClientPort port, RequestListener listener, String tlsSetting) {
    return new RefusedConnections((address, cause) -> listener.onRefused(cause.of(port, address, "")), tlsSetting);
  }

  void onFull(InetSocketAddress peer, String setting) {
    String reason = "the port is full, so it has closed this new or idle connection";
    report.accept(ClientAddress.of(peer), new Refusal.Cause(Refusal.Kind.LIMIT, reason, setting));
  }

  /** A connection that merely ends is no refusal, because load balancers check a port in that way. */
  void onHandshakeFailed(InetSocketAddress peer, Throwable failure) {
    if (failure instanceof SSLException) {
      String reason = "the TLS handshake has failed: " + ClientFailures.describe(failure);
      report.accept(ClientAddress.of(peer), new Refusal.Cause(Refusal.Kind.CREDENTIALS, reason, tlsSetting));
    }
  }
}
