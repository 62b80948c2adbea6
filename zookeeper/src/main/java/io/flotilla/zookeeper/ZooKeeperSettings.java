package io.flotilla.zookeeper;

import com.typesafe.config.Config;
import io.flotilla.settings.SettingsReader;
import io.flotilla.tls.TlsSettings;
import io.flotilla.zookeeper.gateway.GatewaySettings;
import io.flotilla.zookeeper.socket.PortSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The block {@code flotilla.zookeeper}. {@code application.conf} explains each key. */
public record ZooKeeperSettings(PortSettings port, GatewaySettings gateway) {
  public static final String BLOCK = "flotilla.zookeeper";
  public static final String PORT = BLOCK + ".port";

  private static final int MAX_COUNT = 100_000_000;
  private static final int MIN_FRAME_BYTES = 4 * 1024;
  private static final int MAX_FRAME_BYTES = 256 << 20;
  private static final Duration SHORTEST_TIMEOUT = Duration.ofMillis(500);
  private static final Duration LONGEST_TIME = Duration.ofDays(1);
  private static final int HEAP_BYTES_PER_CONNECTION = 32 * 1024;
  private static final int TLS_FACTOR = 4;
  private static final int HEAP_BYTES_PER_WATCH = 2 * 1024;
  private static final int HEAP_SHARE = 16;

  /**
   * Reads the block. Empty if the port is off.
   *
   * @throws IllegalArgumentException with the key, its value and the rule
   */
  public static Optional<ZooKeeperSettings> from(Config root) {
    SettingsReader block = SettingsReader.ofBlock(root, BLOCK);
    int number = block.integer("port", 0, SettingsReader.MAX_PORT);
    if (number == 0) {
      return Optional.empty();
    }
    long heapBytes = Runtime.getRuntime().maxMemory();
    int maxFrameBytes = (int) block.size("max-frame-size", MIN_FRAME_BYTES, MAX_FRAME_BYTES);
    Optional<TlsSettings> tls = TlsSettings.ofServer(root, BLOCK + ".tls");
    long leastInFlight = 4L * maxFrameBytes;
    PortSettings port = new PortSettings(block.text("host"), number,
        count(block, "max-connections", heapBytes / HEAP_BYTES_PER_CONNECTION / (tls.isPresent() ? TLS_FACTOR : 1)),
        maxFrameBytes,
        block.isAuto("max-bytes-in-flight") ? Math.max(leastInFlight, heapBytes / HEAP_SHARE)
            : block.size("max-bytes-in-flight", leastInFlight, Long.MAX_VALUE),
        tls);
    Duration minTimeout = block.duration("min-session-timeout", SHORTEST_TIMEOUT, LONGEST_TIME);
    GatewaySettings gateway = new GatewaySettings(minTimeout,
        block.duration("max-session-timeout", minTimeout, LONGEST_TIME),
        block.duration("container-delay", Duration.ofMillis(1), LONGEST_TIME),
        maxFrameBytes,
        block.integer("max-sessions", 1, MAX_COUNT),
        count(block, "max-watches", heapBytes / HEAP_BYTES_PER_WATCH),
        List.of(),
        false);
    return Optional.of(new ZooKeeperSettings(port, gateway));
  }

  private static int count(SettingsReader block, String key, long byHeap) {
    return block.isAuto(key) ? Math.clamp(byHeap, 1, MAX_COUNT) : block.integer(key, 1, MAX_COUNT);
  }
}
