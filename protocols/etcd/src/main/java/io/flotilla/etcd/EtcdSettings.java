package io.flotilla.etcd;

import com.typesafe.config.Config;
import io.flotilla.etcd.gateway.GatewaySettings;
import io.flotilla.etcd.socket.PortSettings;
import io.flotilla.net.AdvertisedUrl;
import io.flotilla.net.ConnectionMemory;
import io.flotilla.os.OpenFiles;
import io.flotilla.os.ProcessLimits;
import io.flotilla.settings.SettingsReader;
import io.flotilla.tls.TlsSettings;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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

  private static final Logger LOG = LoggerFactory.getLogger(EtcdSettings.class);
  private static final String IN_FLIGHT = "max-bytes-in-flight";
  private static final int MAX_COUNT = 100_000_000;
  private static final int MAX_OPERATIONS = 1024;
  /** The nested transactions of a request may have this many times the operations of one list. */
  private static final int LISTS_IN_A_REQUEST = 32;
  private static final int MIN_REQUESTS_IN_FLIGHT = 4;
  /** These three are of the heap that {@link ConnectionMemory} counts. Each thing takes a sixth of its share, or less. */
  private static final int HEAP_BYTES_PER_CONNECTION = 128 * 1024;
  private static final int HEAP_BYTES_PER_CALL = 32 * 1024;
  private static final int HEAP_BYTES_PER_WATCHER = 4 * 1024;
  /** The buffers of TLS are larger than all the rest. */
  private static final int TLS_FACTOR = 4;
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
  public static EtcdSettings from(Config root, ProcessLimits limits, int maxFiles) {
    SettingsReader block = SettingsReader.ofBlock(root, BLOCK);
    long countedBytes = ConnectionMemory.countedHeapBytes(root, limits);
    Optional<TlsSettings> tls = TlsSettings.ofServer(root, TLS);
    int maxOperations = block.integer("max-txn-operations", 1, MAX_OPERATIONS);
    long leastBytes = (long) MIN_REQUESTS_IN_FLIGHT * maxRequestBytes(root);
    long fittingBytes = Math.min(limits.heapBytes() / HEAP_SHARE, limits.directBytes() / DIRECT_SHARE);
    long inFlightBytes = block.isAuto(IN_FLIGHT)
        ? Math.max(leastBytes, fittingBytes)
        : block.size(IN_FLIGHT, leastBytes, Integer.MAX_VALUE);
    PortSettings port = new PortSettings(block.text("host"), block.integer("port", 1, SettingsReader.MAX_PORT),
        maxConnections(block, countedBytes / (tls.isPresent() ? TLS_FACTOR : 1), maxFiles),
        count(block, "max-calls", countedBytes / HEAP_BYTES_PER_CALL),
        maxRequestBytes(root), LISTS_IN_A_REQUEST * maxOperations, inFlightBytes, tls);
    GatewaySettings gateway =
        new GatewaySettings(block.duration("request-timeout", Duration.ofSeconds(1), Duration.ofMinutes(1)),
        maxOperations, count(block, "max-watchers", countedBytes / HEAP_BYTES_PER_WATCHER), 2 * inFlightBytes, SWEEP_DELAY,
        Optional.of(block.duration("retention", Duration.ZERO, Duration.ofDays(365))).filter(Duration::isPositive));
    return new EtcdSettings(port, gateway, AdvertisedUrl.read(SettingsReader.of(root), ADVERTISED_URL));
  }

  private static int maxConnections(SettingsReader block, long heapBytes, int maxFiles) {
    int wanted = count(block, "max-connections", heapBytes / HEAP_BYTES_PER_CONNECTION);
    if (wanted > maxFiles) {
      LOG.atLevel(OpenFiles.severityOfShortage(block.isAuto("max-connections"), maxFiles)).log(
          "The open-file limit (ulimit -n) allows only {} connections of etcd's clients, instead of {}",
          maxFiles, wanted);
    }
    return Math.min(wanted, maxFiles);
  }

  private static int count(SettingsReader block, String key, long byHeap) {
    return block.isAuto(key) ? Math.clamp(byHeap, 1, MAX_COUNT) : block.integer(key, 1, MAX_COUNT);
  }
}
