package io.flotilla.s3;

import com.typesafe.config.Config;
import io.flotilla.net.ConnectionMemory;
import io.flotilla.os.OpenFiles;
import io.flotilla.os.ProcessLimits;
import io.flotilla.settings.SettingsReader;
import io.flotilla.text.Printable;
import io.flotilla.tls.TlsSettings;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The block {@code flotilla.files.s3}, with the host and the certificate of {@code flotilla.http}.
 *
 * @param port 0: any free port
 * @param silenceTimeout for a client that neither sends its request nor reads the response
 * @param domain in lower case; empty if buckets are only in paths
 */
public record S3Settings(String host, int port, int maxConnections, Duration silenceTimeout, Optional<TlsSettings> tls,
    String domain) {
  public static final String BLOCK = "flotilla.files.s3";

  private static final Logger LOG = LoggerFactory.getLogger(S3Settings.class);
  private static final String ENABLED = "flotilla.files.enabled";
  private static final String MAX_CONNECTIONS = "max-connections";
  private static final Pattern DOMAIN = Pattern.compile("(([a-z0-9_-]+\\.)*[a-z][a-z0-9_-]*)?");
  private static final int MAX = 1_000_000;
  /** Of the heap that {@link ConnectionMemory} counts. A stalled connection holds up to three quarters of this in direct buffers. */
  private static final int HEAP_BYTES_PER_CONNECTION = 1 << 20;

  /** Whether the node has the file store, and thus the port. */
  public static boolean isOn(Config root) {
    return root.hasPath(ENABLED) && SettingsReader.of(root).isOn(ENABLED);
  }

  /** Throws an {@link IllegalArgumentException} with the key, its value and the rule. */
  public static S3Settings from(Config root) {
    return from(root, ProcessLimits.ofProcess());
  }

  /** The same for a process with these limits. */
  public static S3Settings from(Config root, ProcessLimits limits) {
    SettingsReader block = SettingsReader.ofBlock(root, BLOCK);
    return new S3Settings(SettingsReader.of(root).text("flotilla.http.host"),
        block.integer("port", 0, SettingsReader.MAX_PORT),
        maxConnections(block, ConnectionMemory.countedHeapBytes(root, limits), limits.files()),
        block.duration("silence-timeout", Duration.ofMillis(100), Duration.ofHours(1)),
        TlsSettings.ofHttp(root), domainOf(block));
  }

  private static String domainOf(SettingsReader block) {
    String domain = block.anyText("domain").toLowerCase(Locale.ROOT);
    if (!DOMAIN.matcher(domain).matches()) {
      throw new IllegalArgumentException("%s.domain = %s: must be a host name such as s3.example.com, without a port"
          .formatted(BLOCK, Printable.line(domain)));
    }
    return domain;
  }

  private static int maxConnections(SettingsReader block, long heapBytes, OpenFiles files) {
    int wanted = block.isAuto(MAX_CONNECTIONS) ? Math.clamp(heapBytes / HEAP_BYTES_PER_CONNECTION, 1, MAX)
        : block.integer(MAX_CONNECTIONS, 1, MAX);
    if (wanted > files.forS3()) {
      LOG.atLevel(OpenFiles.severityOfShortage(block.isAuto(MAX_CONNECTIONS), files.forS3())).log(
          "The open-file limit of {} (ulimit -n) allows only {} connections of S3 clients, instead of {}",
          files.limit(), files.forS3(), wanted);
    }
    return Math.min(wanted, files.forS3());
  }
}
