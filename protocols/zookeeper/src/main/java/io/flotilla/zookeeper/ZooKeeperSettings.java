package io.flotilla.zookeeper;

import com.typesafe.config.Config;
import io.flotilla.os.OpenFiles;
import io.flotilla.settings.SettingsReader;
import io.flotilla.tls.TlsSettings;
import io.flotilla.zookeeper.gateway.GatewaySettings;
import io.flotilla.zookeeper.socket.PortSettings;
import io.flotilla.zookeeper.socket.SaslUsers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The block {@code flotilla.zookeeper}. {@code application.conf} explains each key. */
public record ZooKeeperSettings(PortSettings port, GatewaySettings gateway) {
  public static final String BLOCK = "flotilla.zookeeper";
  public static final String PORT = BLOCK + ".port";
  public static final String HOST = BLOCK + ".host";
  public static final String TLS = BLOCK + ".tls";

  private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperSettings.class);
  private static final String IN_FLIGHT = "max-bytes-in-flight";
  private static final String SASL_USERS = "sasl-users";
  private static final int MAX_COUNT = 100_000_000;
  private static final int MIN_FRAME_BYTES = 4 * 1024;
  private static final int MAX_FRAME_BYTES = 16 << 20;
  private static final int MIN_FRAMES_IN_FLIGHT = 4;
  /** Unsent answers are in direct memory, of which a node has 256 MiB whatever its heap. */
  private static final int MAX_BYTES_IN_FLIGHT = 96 << 20;
  private static final Duration SHORTEST_TIMEOUT = Duration.ofMillis(500);
  private static final Duration LONGEST_TIME = Duration.ofDays(1);
  private static final int HEAP_BYTES_PER_CONNECTION = 32 * 1024;
  /** The buffers of TLS are three times as large as all the rest. */
  private static final int TLS_FACTOR = 4;
  private static final int HEAP_BYTES_PER_WATCH = 2 * 1024;
  /** By default, requests may use this fraction of the heap (1/16). The rest leaves room for their copies. */
  private static final int HEAP_SHARE = 16;

  /** Whether the node has the port. */
  public static boolean isOn(Config root) {
    return SettingsReader.of(root).integer(PORT, 0, SettingsReader.MAX_PORT) != 0;
  }

  /**
   * Reads the block of a node that has the port.
   *
   * @param controlsAccess what {@code flotilla.access} comes to on this node
   * @throws IllegalArgumentException with the key, its value and the rule
   */
  public static ZooKeeperSettings from(Config root, boolean controlsAccess, long heapBytes, OpenFiles files) {
    SettingsReader block = SettingsReader.ofBlock(root, BLOCK);
    int maxFrameBytes = (int) block.size("max-frame-size", MIN_FRAME_BYTES, MAX_FRAME_BYTES);
    Optional<TlsSettings> tls = TlsSettings.ofServer(root, TLS);
    PortSettings port = new PortSettings(block.text("host"), block.integer("port", 1, SettingsReader.MAX_PORT),
        maxConnections(block, heapBytes / (tls.isPresent() ? TLS_FACTOR : 1), files),
        maxFrameBytes,
        maxBytesInFlight(block, heapBytes, maxFrameBytes),
        tls,
        saslUsers(block));
    Duration minTimeout = block.duration("min-session-timeout", SHORTEST_TIMEOUT, LONGEST_TIME);
    GatewaySettings gateway = new GatewaySettings(minTimeout,
        block.duration("max-session-timeout", minTimeout, LONGEST_TIME),
        block.duration("container-delay", Duration.ofMillis(1), LONGEST_TIME),
        maxFrameBytes,
        block.integer("max-sessions", 1, MAX_COUNT),
        count(block, "max-watches", heapBytes / HEAP_BYTES_PER_WATCH),
        SuperUsers.read(root),
        controlsAccess);
    return new ZooKeeperSettings(port, gateway);
  }

  private static int maxConnections(SettingsReader block, long heapBytes, OpenFiles files) {
    int wanted = count(block, "max-connections", heapBytes / HEAP_BYTES_PER_CONNECTION);
    if (wanted > files.forZooKeeper()) {
      LOG.warn("The limit of {} open files (ulimit -n) allows only {} connections of ZooKeeper's clients, instead of {}",
          files.limit(), files.forZooKeeper(), wanted);
    }
    return Math.min(wanted, files.forZooKeeper());
  }

  private static long maxBytesInFlight(SettingsReader block, long heapBytes, int maxFrameBytes) {
    long least = (long) MIN_FRAMES_IN_FLIGHT * maxFrameBytes;
    return block.isAuto(IN_FLIGHT) ? Math.clamp(heapBytes / HEAP_SHARE, least, MAX_BYTES_IN_FLIGHT)
        : block.size(IN_FLIGHT, least, MAX_BYTES_IN_FLIGHT);
  }

  private static SaslUsers saslUsers(SettingsReader block) {
    if (block.anyText(SASL_USERS).isEmpty()) {
      return SaslUsers.NONE;
    }
    Path file = block.path(SASL_USERS);
    try {
      return SaslUsers.read(file);
    } catch (IllegalArgumentException unusable) {
      throw new IllegalArgumentException("%s.%s = %s".formatted(BLOCK, SASL_USERS, unusable.getMessage()), unusable);
    }
  }

  private static int count(SettingsReader block, String key, long byHeap) {
    return block.isAuto(key) ? Math.clamp(byHeap, 1, MAX_COUNT) : block.integer(key, 1, MAX_COUNT);
  }
}
