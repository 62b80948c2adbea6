package io.flotilla.zookeeper.socket;

import io.flotilla.net.Allowance;
import io.flotilla.net.Memory;
import io.flotilla.port.TcpServer;
import io.flotilla.tls.TlsSettings;
import java.util.Optional;

/**
 * The port's part of {@code flotilla.zookeeper}. {@code application.conf} explains each value.
 *
 * @param maxBytesInFlight for the requests of all connections
 */
public record PortSettings(String host, int port, Allowance connections, int maxFrameBytes, long maxBytesInFlight,
    Optional<TlsSettings> tls, SaslUsers saslUsers, Optional<Kerberos> kerberos) {
  /** Unsent frames are in direct memory, whose limit may be far below the heap. */
  public static final int MAX_UNSENT_BYTES = 96 << 20;

  private static final int UNPARSED_SHARE = 4;

  /** Requests exist in two copies, and the last one may exceed the budget. Netty rounds a buffer up by at most a quarter. */
  public static Memory memoryOfFrames(long maxBytesInFlight, int maxFrameBytes) {
    return new Memory(2 * (maxBytesInFlight + maxFrameBytes) + maxBytesInFlight / UNPARSED_SHARE,
        maxUnsentBytes(maxBytesInFlight) * 5 / 4 + TcpServer.BUFFER_CHUNK_BYTES);
  }

  /** For the frames that the clients of all connections have not read yet. */
  public long maxUnsentBytes() {
    return maxUnsentBytes(maxBytesInFlight);
  }

  private static long maxUnsentBytes(long maxBytesInFlight) {
    return Math.min(2 * maxBytesInFlight, MAX_UNSENT_BYTES);
  }

  /** For what paused connections have read beyond their last frame, in large reads. */
  public long maxUnparsedBytes() {
    return maxBytesInFlight / UNPARSED_SHARE;
  }

  /** Whether a client can prove who it is. */
  public boolean canAuthenticate() {
    return acceptsCertificates() || !saslUsers.isEmpty() || kerberos.isPresent();
  }

  boolean acceptsCertificates() {
    return tls.filter(files -> !files.authorities().isEmpty()).isPresent();
  }
}
