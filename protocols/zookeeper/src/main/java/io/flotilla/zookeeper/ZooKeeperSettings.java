package io.flotilla.zookeeper;

import com.typesafe.config.Config;
import io.flotilla.net.ConnectionMemory;
import io.flotilla.os.OpenFiles;
import io.flotilla.os.ProcessLimits;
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
  private static final Duration SHORTEST_TIMEOUT = Duration.ofMillis(500);
  private static final Duration LONGEST_TIME = Duration.ofDays(1);
  /** This and the next are of the heap that {@link ConnectionMemory} counts. A connection and a watch each take about a quarter of theirs. */
  private static final int HEAP_BYTES_PER_CONNECTION = 26 * 1024;
  private static final int HEAP_BYTES_PER_WATCH = 2 * 1024;
  /** The buffers of TLS are three times as large as all the rest. */
  private static final int TLS_FACTOR = 4;
  /** By default, requests may use this fraction of the heap (1/64). Their copies, answers and events take three times as much again. */
  private static final int HEAP_SHARE = 64;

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
  public static ZooKeeperSettings from(Config root, boolean controlsAccess, ProcessLimits limits) {
    long countedBytes = ConnectionMemory.countedHeapBytes(root, limits);
    SettingsReader block = SettingsReader.ofBlock(root, BLOCK);
    int maxFrameBytes = maxFrameBytes(block);
    Optional<TlsSettings> tls = TlsSettings.ofServer(root, TLS);
    PortSettings port = new PortSettings(block.text("host"), block.integer("port", 1, SettingsReader.MAX_PORT),
        maxConnections(block, countedBytes / (tls.isPresent() ? TLS_FACTOR : 1), limits.files()),
        maxFrameBytes,
        maxBytesInFlight(root, limits.heapBytes()),
        tls,
        saslUsers(block));
    Duration minTimeout = block.duration("min-session-timeout", SHORTEST_TIMEOUT, LONGEST_TIME);
    GatewaySettings gateway = new GatewaySettings(minTimeout,
        block.duration("max-session-timeout", minTimeout, LONGEST_TIME),
        block.duration("container-delay", Duration.ofMillis(1), LONGEST_TIME),
        maxFrameBytes,
        (int) port.maxBytesInFlight(),
        block.integer("max-sessions", 1, MAX_COUNT),
        count(block, "max-watches", countedBytes / HEAP_BYTES_PER_WATCH),
        SuperUsers.read(root),
        controlsAccess,
        block.isOn("legacy-errors"),
        block.isOn("local-reads"));
    return new ZooKeeperSettings(port, gateway);
  }

  private static int maxConnections(SettingsReader block, long heapBytes, OpenFiles files) {
    int wanted = count(block, "max-connections", heapBytes / HEAP_BYTES_PER_CONNECTION);
    if (wanted > files.forZooKeeper()) {
      LOG.atLevel(OpenFiles.severityOfShortage(block.isAuto("max-connections"), files.forZooKeeper())).log(
          "The open-file limit of {} (ulimit -n) allows only {} connections of ZooKeeper's clients, instead of {}",
          files.limit(), files.forZooKeeper(), wanted);
    }
    return Math.min(wanted, files.forZooKeeper());
  }

  private static int maxFrameBytes(SettingsReader block) {
    return (int) block.size("max-frame-size", MIN_FRAME_BYTES, MAX_FRAME_BYTES);
  }

  /** It also limits the size of an answer. */
  public static long maxBytesInFlight(Config root, long heapBytes) {
    SettingsReader block = SettingsReader.ofBlock(root, BLOCK);
    long least = (long) MIN_FRAMES_IN_FLIGHT * maxFrameBytes(block);
    return block.isAuto(IN_FLIGHT) ? Math.clamp(heapBytes / HEAP_SHARE, least, PortSettings.MAX_UNSENT_BYTES)
        : block.size(IN_FLIGHT, least, PortSettings.MAX_UNSENT_BYTES);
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
