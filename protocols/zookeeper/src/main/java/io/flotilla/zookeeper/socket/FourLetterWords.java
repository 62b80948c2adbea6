package io.flotilla.zookeeper.socket;

import com.sun.management.UnixOperatingSystemMXBean;
import io.flotilla.traffic.Refusal;
import io.flotilla.zookeeper.gateway.GatewaySettings;
import io.flotilla.zookeeper.gateway.RefusalCauses;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers the words with which tools ask for a server's state. The layout is ZooKeeper's, because the tools parse it. They need no
 * session, so no answer shows a path or a client.
 */
public final class FourLetterWords {
  private static final Set<String> NOT_OFFERED =
      Set.of("cons", "crst", "dirs", "dump", "gtmk", "hash", "srst", "stmk", "wchc", "wchp", "wchs");
  private static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests\n";
  private static final DateTimeFormatter BUILD_TIME =
      DateTimeFormatter.ofPattern("MM/dd/yyyy HH:mm 'GMT'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final PortSettings port;
  private final GatewaySettings gateway;
  private final String nodeId;
  private final String version;
  private final Supplier<CompletionStage<Optional<ServerState>>> state;
  private final BooleanSupplier isAlive;

  /** The node and its program. Clients read the protocol's version from what precedes Flotilla's. */
  public record Server(String nodeId, String programVersion, Instant buildTime) {}

  /**
   * Creates the answers of one node.
   *
   * @param state empty while the node is stalled, or the tree has no leader that answers
   * @param isAlive false if the node should be restarted
   */
  public FourLetterWords(PortSettings port, GatewaySettings gateway, Server server,
      Supplier<CompletionStage<Optional<ServerState>>> state, BooleanSupplier isAlive) {
    this.port = port;
    this.gateway = gateway;
    this.state = state;
    this.isAlive = isAlive;
    nodeId = server.nodeId();
    // Metricbeat crashes on a version without a date.
    version = "3.9.0-flotilla-%s, built on %s".formatted(server.programVersion(), BUILD_TIME.format(server.buildTime()));
  }

  /** Empty if these four bytes are no word of ZooKeeper. */
  Optional<CompletionStage<String>> answer(int firstBytes, Supplier<PortStatus> status) {
    String word = wordOf(firstBytes);
    return switch (word) {
      case "ruok" -> now(isAlive.getAsBoolean() ? "imok" : ""); // ZooKeeper is silent when it is not ok.
      case "envi" -> now(environment());
      case "conf" -> now(configuration());
      case "isro" -> Optional.of(state.get().thenApply(found -> found.isPresent() ? "rw" : "null"));
      case "srvr" -> whileServing(status.get(), figures -> heading() + server(figures));
      case "stat" -> whileServing(status.get(), figures -> heading() + "Clients:\n\n" + server(figures));
      case "mntr" -> whileServing(status.get(), this::monitor);
      default -> NOT_OFFERED.contains(word) ? now(word + " is not executed because it is not in the whitelist.\n") : Optional.empty();
    };
  }

  /** Present if these four bytes are a word of ZooKeeper that this port lacks. */
  static Optional<Refusal.Cause> refusalOf(int firstBytes) {
    return Optional.of(wordOf(firstBytes)).filter(NOT_OFFERED::contains).map(RefusalCauses::ofWord);
  }

  private static String wordOf(int firstBytes) {
    return new String(ByteBuffer.allocate(Integer.BYTES).putInt(firstBytes).array(), StandardCharsets.ISO_8859_1);
  }

  private record Figures(PortStatus port, ServerState server) {}

  private static Optional<CompletionStage<String>> now(String answer) {
    return Optional.of(CompletableFuture.completedFuture(answer));
  }

  private Optional<CompletionStage<String>> whileServing(PortStatus status, Function<Figures, String> layout) {
    return Optional.of(state.get().thenApply(found -> found.map(server -> layout.apply(new Figures(status, server))).orElse(NOT_SERVING)));
  }

  private String environment() {
    return Stream.of("java.version", "java.vendor", "os.name", "os.arch").map(key -> key + "=" + System.getProperty(key) + "\n")
        .collect(Collectors.joining("", "Environment:\nzookeeper.version=" + version + "\n", ""));
  }

  private String configuration() {
    return String.format(Locale.ROOT, """
        clientPort=%d
        secureClientPort=%d
        tickTime=%d
        maxClientCnxns=%d
        minSessionTimeout=%d
        maxSessionTimeout=%d
        serverId=%s
        """, port.port(), port.tls().isPresent() ? port.port() : -1, gateway.minSessionTimeout().toMillis() / 2, port.connections().limit(),
        gateway.minSessionTimeout().toMillis(), gateway.maxSessionTimeout().toMillis(), nodeId);
  }

  private String heading() {
    return "Zookeeper version: " + version + "\n";
  }

  private static String server(Figures figures) {
    PortStatus status = figures.port();
    ServerState server = figures.server();
    return String.format(Locale.ROOT, """
        Latency min/avg/max: %d/%.4f/%d
        Received: %d
        Sent: %d
        Connections: %d
        Outstanding: %d
        Zxid: 0x%x
        Mode: %s
        Node count: %d
        """, server.latency().minMillis(), server.latency().averageMillis(), server.latency().maxMillis(), status.receivedFrames(),
        status.sentFrames(), status.connections(), status.unansweredFrames(), server.tree().zxid(), server.mode(), server.tree().znodes());
  }

  private String monitor(Figures figures) {
    PortStatus status = figures.port();
    ServerState server = figures.server();
    return line("version", version)
        + line("server_state", server.mode())
        + line("avg_latency", String.format(Locale.ROOT, "%.4f", server.latency().averageMillis()))
        + line("max_latency", server.latency().maxMillis())
        + line("min_latency", server.latency().minMillis())
        + line("packets_received", status.receivedFrames())
        + line("packets_sent", status.sentFrames())
        + line("num_alive_connections", status.connections())
        + line("outstanding_requests", status.unansweredFrames())
        + line("znode_count", server.tree().znodes())
        + line("watch_count", server.watches())
        + line("ephemerals_count", server.tree().ephemerals())
        + line("approximate_data_size", server.tree().sizeBytes())
        + line("global_sessions", server.tree().sessions())
        + openFiles()
        + server.followers().map(FourLetterWords::ofLeader).orElse("");
  }

  private static String openFiles() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? line("open_file_descriptor_count", unix.getOpenFileDescriptorCount())
            + line("max_file_descriptor_count", unix.getMaxFileDescriptorCount())
        : "";
  }

  /** ZooKeeper 3.6 has renamed {@code followers}, and tools look for either name. A {@code sync} is a read here, so none is queued. */
  private static String ofLeader(ServerState.Followers followers) {
    return line("learners", followers.answering())
        + line("followers", followers.answering())
        + line("synced_followers", followers.synced())
        + line("pending_syncs", 0);
  }

  private static String line(String key, Object value) {
    return "zk_" + key + "\t" + value + "\n";
  }
}
