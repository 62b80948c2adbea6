package io.flotilla.http;

import com.typesafe.config.Config;
import io.flotilla.cluster.access.AccessMode;
import io.flotilla.etcd.EtcdSettings;
import io.flotilla.net.AdvertisedUrl;
import io.flotilla.net.ConnectionPool;
import io.flotilla.net.Memory;
import io.flotilla.os.OpenFiles;
import io.flotilla.os.ProcessLimits;
import io.flotilla.s3.S3Settings;
import io.flotilla.settings.SettingsReader;
import io.flotilla.tls.TlsSettings;
import io.flotilla.zookeeper.ZooKeeperSettings;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The block {@code flotilla.http}. The comments in {@code application.conf} explain the trade-off of each key.
 *
 * @param host to bind to
 * @param port to bind to; 0: any free port
 * @param advertisedUrl at which clients reach this server, without a path; empty: it follows from the host and the port
 * @param maxRequestBytesInFlight bytes of request bodies and large responses in memory, over all connections
 * @param maxValueBytes largest value, {@code flotilla.kv.max-value-size}
 * @param maxBatchBytes largest body of a batch
 * @param bodyTimeout for receiving a whole body
 * @param tls how to serve HTTPS; empty: plain HTTP
 * @param cachedPrefixes near-caches may hold the keys that begin with one of these
 */
public record HttpSettings(String host, int port, Optional<URI> advertisedUrl, ConnectionBudget connections,
    long maxRequestBytesInFlight, long maxValueBytes, long maxBatchBytes, Duration bodyTimeout,
    Optional<TlsSettings> tls, List<String> cachedPrefixes, AccessSettings access, ProtocolSettings protocol) {
  /** If set, remoting listens here, and not at {@code flotilla.remoting.host}. */
  public static final String BIND_HOST = "pekko.remote.artery.bind.hostname";

  public static final String MAX_VALUE_SIZE = "flotilla.kv.max-value-size";
  static final String MAX_BATCH_SIZE = "flotilla.http.max-batch-size";
  static final String ADVERTISED_URL = "flotilla.http.advertised-url";

  private static final long MIN_VALUE_LIMIT_BYTES = 1;
  private static final long MAX_BODY_BYTES = 1L << 30;

  /** By default, request bodies may use this fraction of the heap (1/16). The rest leaves room for the copies that a body passes through. */
  private static final int HEAP_SHARE = 16;

  /**
   * Reads and checks {@code flotilla.http} and {@code flotilla.kv.max-value-size}.
   *
   * @throws IllegalArgumentException with the key, its value and the valid range
   */
  public static HttpSettings from(Config root, ProcessLimits limits, ConnectionPool pool) {
    SettingsReader reader = SettingsReader.of(root);
    long maxValueBytes = reader.size(MAX_VALUE_SIZE, MIN_VALUE_LIMIT_BYTES, MAX_BODY_BYTES);
    long maxBatchBytes = reader.size(MAX_BATCH_SIZE, 1, MAX_BODY_BYTES);
    long largestBody = Math.max(maxValueBytes, maxBatchBytes);
    Optional<TlsSettings> tls = TlsSettings.ofHttp(root);
    return new HttpSettings(
        reader.text("flotilla.http.host"),
        reader.integer("flotilla.http.port", 0, SettingsReader.MAX_PORT),
        AdvertisedUrl.read(reader, ADVERTISED_URL),
        ConnectionBudget.from(reader, tls.isPresent(), pool, filesOfEachHttpPort(root, limits)),
        reader.isAuto("flotilla.http.max-request-bytes-in-flight")
            ? Math.max(largestBody, limits.heapBytes() / HEAP_SHARE - largestBody) // The last body may exceed the limit.
            : reader.size("flotilla.http.max-request-bytes-in-flight", largestBody, Long.MAX_VALUE),
        maxValueBytes,
        maxBatchBytes,
        reader.duration("flotilla.http.body-timeout", Duration.ofMillis(1), Duration.ofHours(1)),
        tls,
        reader.prefixes("flotilla.http.cached-prefixes"),
        AccessSettings.from(root),
        ProtocolSettings.from(reader));
  }

  /** The port's default budgets: one for bodies, as much again for pages of events, and the probes. */
  public static Memory fixedMemory(ProcessLimits limits) {
    return new Memory(2 * limits.heapBytes() / HEAP_SHARE, 0).plus(ConnectionBudget.PROBES);
  }

  /** What {@code flotilla.access} comes to. It holds for the ports of ZooKeeper and etcd too. */
  public static boolean controlsAccess(Config root) {
    return AccessSettings.modeOf(root) == AccessMode.CONTROLLED;
  }

  /** Whether each request needs a credential. */
  public boolean controlsAccess() {
    return access.mode() == AccessMode.CONTROLLED;
  }

  /** The value of {@link #BIND_HOST}, if it is set. */
  public static Optional<String> remotingBindHost(SettingsReader reader) {
    return Optional.of(reader.anyText(BIND_HOST)).filter(host -> !host.isEmpty());
  }

  /** The open files of the REST API. If the node has etcd's port, which speaks HTTP too, each of the two gets half. */
  public static int filesOfEachHttpPort(Config root, ProcessLimits limits) {
    OpenFiles files = limits.files().withFileStore(S3Settings.isOn(root));
    int both = ZooKeeperSettings.isOn(root) ? files.forHttpBesideZooKeeper() : files.forHttp();
    return EtcdSettings.isOn(root) ? both / 2 : both;
  }

  /** False if the host is unknown. */
  public static boolean hasAddress(String host, Predicate<InetAddress> property) {
    try {
      return property.test(InetAddress.getByName(host));
    } catch (UnknownHostException _) {
      return false;
    }
  }
}
