package io.flotilla.s3;

import com.typesafe.config.Config;
import io.flotilla.net.Allowance;
import io.flotilla.net.ConnectionPool;
import io.flotilla.net.ConnectionPool.Claim;
import io.flotilla.net.Memory;
import io.flotilla.os.ProcessLimits;
import io.flotilla.port.ServerTls;
import io.flotilla.s3.transport.BlockingServer;
import io.flotilla.s3.transport.Buffers;
import io.flotilla.settings.SettingsReader;
import io.flotilla.text.Printable;
import io.flotilla.tls.TlsSettings;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The block {@code flotilla.files.s3}, with the host and the certificate of {@code flotilla.http}.
 *
 * @param port 0: any free port
 * @param withLargeBuffers so many connections get {@link Buffers#LARGE}
 * @param silenceTimeout for a client that neither sends its request nor reads the response
 * @param domain in lower case; empty if buckets are only in paths
 */
public record S3Settings(String host, int port, Allowance connections, int withLargeBuffers, Duration silenceTimeout,
    Optional<TlsSettings> tls, String domain) {
  public static final String BLOCK = "flotilla.files.s3";

  static final String MAX_CONNECTIONS = BLOCK + ".max-connections";
  static final String SILENCE_TIMEOUT = BLOCK + ".silence-timeout";

  private static final String ENABLED = "flotilla.files.enabled";
  private static final Pattern DOMAIN = Pattern.compile("(([a-z0-9_-]+\\.)*[a-z][a-z0-9_-]*)?");
  private static final int MAX = 1_000_000;
  /** Its objects, the stack of its thread, and its buffers. */
  private static final Memory CONNECTION = Memory.ofKibibytes(32, 0).plus(Buffers.SMALL.whenFull());
  private static final Memory MORE_FOR_LARGE_BUFFERS = Buffers.LARGE.whenFull().minus(Buffers.SMALL.whenFull());
  private static final int LARGE_BUFFERS_FRACTION = 8;
  /** The file store's buffers have this fraction of the heap by default. */
  private static final int TRANSFER_FRACTION = 8;

  /** Whether the node has the file store, and thus the port. */
  public static boolean isOn(Config root) {
    return root.hasPath(ENABLED) && SettingsReader.of(root).isOn(ENABLED);
  }

  /** Throws an {@link IllegalArgumentException} with the key, its value and the rule. */
  public static S3Settings from(Config root, ProcessLimits limits, ConnectionPool pool) {
    SettingsReader block = SettingsReader.ofBlock(root, BLOCK);
    Optional<TlsSettings> tls = TlsSettings.ofHttp(root);
    Memory each = CONNECTION.plus(ServerTls.memoryIf(tls.isPresent()));
    var _ = pool.setAside(each, 1, S3Port.SPARE_CONNECTIONS, S3Port.SPARE_CONNECTIONS);
    return new S3Settings(SettingsReader.of(root).text("flotilla.http.host"),
        block.integer("port", 0, SettingsReader.MAX_PORT),
        pool.newAllowance(Claim.read(SettingsReader.of(root), MAX_CONNECTIONS, MAX, each), limits.files().forS3()),
        pool.setAside(MORE_FOR_LARGE_BUFFERS, LARGE_BUFFERS_FRACTION, 1, MAX),
        block.duration("silence-timeout", Duration.ofMillis(100), Duration.ofHours(1)),
        tls, domainOf(block));
  }

  /** The default budgets of the port and the file store. */
  public static Memory fixedMemory(ProcessLimits limits) {
    return new Memory(limits.heapBytes() / TRANSFER_FRACTION + S3Budgets.documentBytes(limits.heapBytes()),
        BlockingServer.FIXED_DIRECT_BYTES);
  }

  private static String domainOf(SettingsReader block) {
    String domain = block.anyText("domain").toLowerCase(Locale.ROOT);
    if (!DOMAIN.matcher(domain).matches()) {
      throw new IllegalArgumentException("%s.domain = %s: must be a host name such as s3.example.com, without a port"
          .formatted(BLOCK, Printable.line(domain)));
    }
    return domain;
  }
}
