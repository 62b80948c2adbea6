package io.flotilla.http;

import com.typesafe.config.Config;
import io.flotilla.settings.SettingsReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The block {@code flotilla.http}. The comments in {@code application.conf} explain the trade-off of each key.
 *
 * @param host to bind to
 * @param port to bind to; 0: any free port
 * @param maxConnections served at a time; further connections get a 503
 * @param maxWatchers requests that wait for changes, in addition to {@code maxConnections}
 * @param maxRequestBytesInFlight bytes of request bodies and large responses in memory, over all connections
 * @param maxValueBytes largest value, {@code flotilla.kv.max-value-size}
 * @param maxBatchBytes largest body of a batch
 * @param bodyTimeout for receiving a whole body
 * @param tls how to serve HTTPS; empty: plain HTTP
 */
public record HttpSettings(String host, int port, int maxConnections, int maxWatchers, long maxRequestBytesInFlight, long maxValueBytes,
    long maxBatchBytes, Duration bodyTimeout, Optional<Tls> tls) {
  private static final long MIN_VALUE_LIMIT_BYTES = 1;
  private static final long MAX_BODY_BYTES = 1L << 30;

  private static final int MAX_CONNECTIONS = 1_000_000;
  private static final int HEAP_BYTES_PER_CONNECTION = 256 << 10;
  private static final int HEAP_BYTES_PER_WATCHER = 128 << 10;

  /** By default, request bodies may use this fraction of the heap (1/16). The rest leaves room for the copies that a body passes through. */
  private static final int HEAP_SHARE = 16;

  /** The PKCS #12 file with the server's key and certificate. */
  public record Tls(Path keyStore, String password) {
    @Override
    public String toString() {
      return "Tls[keyStore=%s]".formatted(keyStore);
    }
  }

  /**
   * Reads and checks {@code flotilla.http} and {@code flotilla.kv.max-value-size}.
   *
   * @throws IllegalArgumentException with the key, its value and the valid range
   */
  public static HttpSettings from(Config root) {
    SettingsReader reader = SettingsReader.of(root);
    long maxValueBytes = reader.size("flotilla.kv.max-value-size", MIN_VALUE_LIMIT_BYTES, MAX_BODY_BYTES);
    long maxBatchBytes = reader.size("flotilla.http.max-batch-size", 1, MAX_BODY_BYTES);
    long largestBody = Math.max(maxValueBytes, maxBatchBytes);
    return new HttpSettings(
        reader.text("flotilla.http.host"),
        reader.integer("flotilla.http.port", 0, SettingsReader.MAX_PORT),
        connections(reader, "flotilla.http.max-connections", HEAP_BYTES_PER_CONNECTION),
        connections(reader, "flotilla.http.max-watchers", HEAP_BYTES_PER_WATCHER),
        reader.isAuto("flotilla.http.max-request-bytes-in-flight")
            ? Math.max(largestBody, Runtime.getRuntime().maxMemory() / HEAP_SHARE)
            : reader.size("flotilla.http.max-request-bytes-in-flight", largestBody, Long.MAX_VALUE),
        maxValueBytes,
        maxBatchBytes,
        reader.duration("flotilla.http.body-timeout", Duration.ofMillis(1), Duration.ofHours(1)),
        tls(reader));
  }

  private static int connections(SettingsReader reader, String key, int heapBytesEach) {
    return reader.isAuto(key) ? Math.clamp(Runtime.getRuntime().maxMemory() / heapBytesEach, 1, MAX_CONNECTIONS) : reader.integer(key, 1, MAX_CONNECTIONS);
  }

  private static Optional<Tls> tls(SettingsReader reader) {
    String keyStore = reader.anyText("flotilla.http.tls.key-store");
    return keyStore.isEmpty() ? Optional.empty()
        : Optional.of(new Tls(Path.of(keyStore), reader.anyText("flotilla.http.tls.password")));
  }
}
