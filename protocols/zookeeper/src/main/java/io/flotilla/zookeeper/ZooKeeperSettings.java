package io.flotilla.zookeeper;

import com.typesafe.config.Config;
import io.flotilla.net.ConnectionPool;
import io.flotilla.net.ConnectionPool.Claim;
import io.flotilla.net.Memory;
import io.flotilla.os.ProcessLimits;
import io.flotilla.port.ServerTls;
import io.flotilla.port.TcpServer;
import io.flotilla.settings.SettingsReader;
import io.flotilla.tls.TlsSettings;
import io.flotilla.zookeeper.gateway.GatewaySettings;
import io.flotilla.zookeeper.socket.Kerberos;
import io.flotilla.zookeeper.socket.PortSettings;
import io.flotilla.zookeeper.socket.SaslUsers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** The block {@code flotilla.zookeeper}. {@code application.conf} explains each key. */
public record ZooKeeperSettings(PortSettings port, GatewaySettings gateway) {
  public static final String BLOCK = "flotilla.zookeeper";
  public static final String PORT = BLOCK + ".port";
  public static final String HOST = BLOCK + ".host";
  public static final String TLS = BLOCK + ".tls";

  private static final String IN_FLIGHT = "max-bytes-in-flight";
  private static final String SASL_USERS = "sasl-users";
  private static final int MAX_COUNT = 100_000_000;
  private static final int MIN_FRAME_BYTES = 4 * 1024;
  private static final int MAX_FRAME_BYTES = 16 << 20;
  private static final int MIN_FRAMES_IN_FLIGHT = 4;
  private static final Duration SHORTEST_TIMEOUT = Duration.ofMillis(500);
  private static final Duration LONGEST_TIME = Duration.ofDays(1);
  /** Its objects, and its allowance for requests. */
  private static final Memory CONNECTION = Memory.ofKibibytes(7, 0);
  private static final Memory WATCH = new Memory(512, 0);
  /** The answers and changes on their way from the tree to the gateway. */
  private static final int ARRIVING_BYTES = 12 << 20;
  /** By default, requests may use this fraction of the heap (1/64). Their copies, answers and events take three times as much again. */
  private static final int HEAP_SHARE = 64;

  /** Whether the node has the port. */
  public static boolean isOn(Config root) {
    return SettingsReader.of(root).integer(PORT, 0, SettingsReader.MAX_PORT) != 0;
  }

  /** Whether only ACLs protect the tree, whatever {@code flotilla.access} says. */
  public static boolean allowsAnonymous(Config root) {
    return SettingsReader.ofBlock(root, BLOCK).isOn("allow-anonymous");
  }

  /**
   * Reads the block of a node that has the port.
   *
   * @param controlsAccess what {@code flotilla.access} comes to on this node
   * @throws IllegalArgumentException with the key, its value and the rule
   */
  public static ZooKeeperSettings from(Config root, boolean controlsAccess, ProcessLimits limits, ConnectionPool pool) {
    Claim connections = Claim.read(SettingsReader.of(root), BLOCK + ".max-connections", MAX_COUNT, memoryOfConnection(root));
    Claim watches = Claim.read(SettingsReader.of(root), BLOCK + ".max-watches", MAX_COUNT, WATCH);
    SettingsReader block = SettingsReader.ofBlock(root, BLOCK);
    int maxFrameBytes = maxFrameBytes(block);
    Optional<TlsSettings> tls = TlsSettings.ofServer(root, TLS);
    PortSettings port = new PortSettings(block.text("host"), block.integer("port", 1, SettingsReader.MAX_PORT),
        pool.newAllowance(connections, limits.files().forZooKeeper()),
        maxFrameBytes,
        maxBytesInFlight(root, limits.heapBytes()),
        tls,
        saslUsers(block),
        Kerberos.from(root, BLOCK + ".kerberos"));
    Duration minTimeout = block.duration("min-session-timeout", SHORTEST_TIMEOUT, LONGEST_TIME);
    GatewaySettings gateway = new GatewaySettings(minTimeout,
        block.duration("max-session-timeout", minTimeout, LONGEST_TIME),
        block.duration("container-delay", Duration.ofMillis(1), LONGEST_TIME),
        maxFrameBytes,
        (int) port.maxBytesInFlight(),
        block.integer("max-sessions", 1, MAX_COUNT),
        pool.newAllowance(watches),
        SuperUsers.read(root),
        controlsAccess && !allowsAnonymous(root),
        block.isOn("legacy-errors"),
        block.isOn("local-reads"),
        block.isOn("enforce-quotas"));
    return new ZooKeeperSettings(port, gateway);
  }

  /** The port's default budgets, and its spare connections. */
  public static Memory fixedMemory(Config root, ProcessLimits limits) {
    SettingsReader block = SettingsReader.ofBlock(root, BLOCK);
    long inFlightBytes = defaultBytesInFlight(block, limits.heapBytes());
    Memory answersAndEvents = new Memory(2 * inFlightBytes + ARRIVING_BYTES, 0);
    return PortSettings.memoryOfFrames(inFlightBytes, maxFrameBytes(block)).plus(answersAndEvents)
        .plus(memoryOfConnection(root).times(TcpServer.SPARE_CONNECTIONS));
  }

  private static Memory memoryOfConnection(Config root) {
    return CONNECTION.plus(ServerTls.memoryIf(TlsSettings.ofServer(root, TLS).isPresent()));
  }

  /** A node without the port needs it too, because it may have a replica of the tree. */
  public static int maxFrameBytes(Config root) {
    return maxFrameBytes(SettingsReader.ofBlock(root, BLOCK));
  }

  private static int maxFrameBytes(SettingsReader block) {
    return (int) block.size("max-frame-size", MIN_FRAME_BYTES, MAX_FRAME_BYTES);
  }

  /** It also limits the size of an answer. */
  public static long maxBytesInFlight(Config root, long heapBytes) {
    SettingsReader block = SettingsReader.ofBlock(root, BLOCK);
    return block.isAuto(IN_FLIGHT) ? defaultBytesInFlight(block, heapBytes)
        : block.size(IN_FLIGHT, leastBytesInFlight(block), PortSettings.MAX_UNSENT_BYTES);
  }

  private static long defaultBytesInFlight(SettingsReader block, long heapBytes) {
    return Math.clamp(heapBytes / HEAP_SHARE, leastBytesInFlight(block), PortSettings.MAX_UNSENT_BYTES);
  }

  private static long leastBytesInFlight(SettingsReader block) {
    return (long) MIN_FRAMES_IN_FLIGHT * maxFrameBytes(block);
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
}
