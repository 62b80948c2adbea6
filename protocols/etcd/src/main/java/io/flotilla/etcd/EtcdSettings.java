package io.flotilla.etcd;

import com.typesafe.config.Config;
import io.flotilla.etcd.gateway.GatewaySettings;
import io.flotilla.etcd.socket.PortSettings;
import io.flotilla.net.AdvertisedUrl;
import io.flotilla.net.ConnectionPool;
import io.flotilla.net.ConnectionPool.Claim;
import io.flotilla.net.Memory;
import io.flotilla.os.ProcessLimits;
import io.flotilla.port.ServerTls;
import io.flotilla.port.TcpServer;
import io.flotilla.settings.SettingsReader;
import io.flotilla.tls.TlsSettings;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/**
 * The block {@code flotilla.etcd}. {@code application.conf} explains each key.
 *
 * @param advertisedUrl empty if it follows from the host and the port
 */
public record EtcdSettings(PortSettings port, GatewaySettings gateway, Optional<URI> advertisedUrl) {
  public static final String BLOCK = "flotilla.etcd";
  public static final String PORT = BLOCK + ".port";
  public static final String HOST = BLOCK + ".host";
  public static final String TLS = BLOCK + ".tls";
  public static final String ADVERTISED_URL = BLOCK + ".advertised-url";
  public static final String MAX_REQUEST_SIZE = BLOCK + ".max-request-size";

  private static final String IN_FLIGHT = "max-bytes-in-flight";
  private static final int MAX_COUNT = 100_000_000;
  private static final int MAX_OPERATIONS = 1024;
  /** The nested transactions of a request may have this many times the operations of one list. */
  private static final int LISTS_IN_A_REQUEST = 32;
  private static final int MIN_REQUESTS_IN_FLIGHT = 4;
  /** Its objects, its allowances for requests, answers and probes, and one read. */
  private static final Memory CONNECTION = Memory.ofKibibytes(37, 16);
  private static final Memory CALL = Memory.ofKibibytes(4, 0);
  private static final Memory WATCHER = new Memory(640, 0);
  /** Calls are divided among users, and HTTP/2 announces their limit. So they have a fixed fraction of the pool. */
  private static final int CALLS_FRACTION = 8;
  private static final int HEAP_SHARE = 48;
  /** Answers wait for their clients in direct memory. */
  private static final int DIRECT_SHARE = 32;
  private static final Duration SWEEP_DELAY = Duration.ofMinutes(1);

  /** Whether the node has the port. */
  public static boolean isOn(Config root) {
    return SettingsReader.of(root).integer(PORT, 0, SettingsReader.MAX_PORT) != 0;
  }

  /** The largest request. It also limits a key with its value in an import. */
  public static int maxRequestBytes(Config root) {
    return (int) SettingsReader.of(root).size(MAX_REQUEST_SIZE, 4 * 1024, 64 << 20);
  }

  /**
   * Reads the block of a node that has the port.
   *
   * @param maxFiles the port's share of the open files
   * @throws IllegalArgumentException with the key, its value and the rule
   */
  public static EtcdSettings from(Config root, ProcessLimits limits, ConnectionPool pool, int maxFiles) {
    SettingsReader block = SettingsReader.ofBlock(root, BLOCK);
    Optional<TlsSettings> tls = TlsSettings.ofServer(root, TLS);
    int maxOperations = block.integer("max-txn-operations", 1, MAX_OPERATIONS);
    long inFlightBytes = block.isAuto(IN_FLIGHT)
        ? defaultBytesInFlight(root, limits)
        : block.size(IN_FLIGHT, leastBytesInFlight(root), Integer.MAX_VALUE);
    Claim connections = Claim.read(SettingsReader.of(root), BLOCK + ".max-connections", MAX_COUNT, memoryOfConnection(root));
    Claim watchers = Claim.read(SettingsReader.of(root), BLOCK + ".max-watchers", MAX_COUNT, WATCHER);
    PortSettings port = new PortSettings(block.text("host"), block.integer("port", 1, SettingsReader.MAX_PORT),
        pool.newAllowance(connections, maxFiles),
        block.isAuto("max-calls") ? pool.setAside(CALL, CALLS_FRACTION, 1, MAX_COUNT) : block.integer("max-calls", 1, MAX_COUNT),
        maxRequestBytes(root), LISTS_IN_A_REQUEST * maxOperations, inFlightBytes, tls);
    GatewaySettings gateway =
        new GatewaySettings(block.duration("request-timeout", Duration.ofSeconds(1), Duration.ofMinutes(1)),
        maxOperations, pool.newAllowance(watchers), 2 * inFlightBytes, SWEEP_DELAY,
        Optional.of(block.duration("retention", Duration.ZERO, Duration.ofDays(365))).filter(Duration::isPositive));
    return new EtcdSettings(port, gateway, AdvertisedUrl.read(SettingsReader.of(root), ADVERTISED_URL));
  }

  /** The port's default budgets for requests, waiting requests, answers and probes, and its spare connections. */
  public static Memory fixedMemory(Config root, ProcessLimits limits) {
    long requestBytes = defaultBytesInFlight(root, limits);
    long answerBytes = 2 * requestBytes;
    return new Memory(2 * requestBytes + answerBytes + PortSettings.PROBE_BYTES, answerBytes + TcpServer.BUFFER_CHUNK_BYTES)
        .plus(memoryOfConnection(root).times(TcpServer.SPARE_CONNECTIONS));
  }

  private static Memory memoryOfConnection(Config root) {
    return CONNECTION.plus(ServerTls.memoryIf(TlsSettings.ofServer(root, TLS).isPresent()));
  }

  private static long defaultBytesInFlight(Config root, ProcessLimits limits) {
    return Math.max(leastBytesInFlight(root), Math.min(limits.heapBytes() / HEAP_SHARE, limits.directBytes() / DIRECT_SHARE));
  }

  private static long leastBytesInFlight(Config root) {
    return (long) MIN_REQUESTS_IN_FLIGHT * maxRequestBytes(root);
  }
}
