package io.flotilla.node;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.etcd.EtcdSettings;
import io.flotilla.http.ConnectionBudget;
import io.flotilla.http.HttpSettings;
import io.flotilla.net.Allowance;
import io.flotilla.net.ConnectionPool;
import io.flotilla.net.RemotingLimits;
import io.flotilla.os.OpenFiles;
import io.flotilla.os.ProcessLimits;
import io.flotilla.port.TcpServer;
import io.flotilla.s3.S3Port;
import io.flotilla.s3.S3Settings;
import io.flotilla.zookeeper.ZooKeeperSettings;
import io.flotilla.zookeeper.socket.PortSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/**
 * Adds up what a node holds when all its ports are at their default limits. The sizes of connections are those of stalled clients, from
 * class histograms and the JVM's count of direct memory. {@code StalledClientsTest} does the same to a real node.
 */
class BudgetsTest {
  private static final long KIB = 1 << 10;
  private static final long MIB = 1 << 20;
  private static final long PEER_TLS_BYTES = 100 * KIB;
  private static final long IDLE_NODE_BYTES = 22 * MIB;
  private static final long REQUEST_COUNTER_BYTES = 3 * MIB;
  /** Netty takes direct memory in chunks of this size, for each of its threads. */
  private static final long NETTY_CHUNK_BYTES = 4 * MIB;

  /** A node with these services. */
  record Node(ProcessLimits limits, boolean hasFiles, boolean hasZooKeeper, boolean hasTls, boolean hasEtcd) {
    Config config() {
      return ConfigFactory.parseString("""
          flotilla { files.enabled = %s, zookeeper.port = %d }
          flotilla { http.tls { %3$s }, zookeeper.tls { %3$s }, remoting.tls { %3$s %4$s } }
          flotilla.etcd { port = %5$d, tls { %3$s } }
          """.formatted(hasFiles, hasZooKeeper ? 2181 : 0, hasTls ? "certificate = a, key = b" : "", hasTls ? ", ca = c" : "", hasEtcd ? 2379 : 0))
          .withFallback(ConfigFactory.parseResources("flotilla-node.conf")).withFallback(ConfigFactory.defaultReference()).resolve();
    }
  }

  private static final class Sum {
    private final boolean hasTls;
    private long heapBytes;
    private long directBytes;
    private long files;

    Sum(boolean hasTls) {
      this.hasTls = hasTls;
    }

    void addClients(int count, long heapBytesOfEach, long directBytesOfEach) {
      addConnections(count, heapBytesOfEach + (hasTls ? 24 * KIB : 0), directBytesOfEach + (hasTls ? 64 * KIB : 0), 1);
    }

    void add(long moreHeapBytes, long moreDirectBytes) {
      heapBytes += moreHeapBytes;
      directBytes += moreDirectBytes;
    }

    void addConnections(long count, long heapBytesOfEach, long directBytesOfEach, int filesOfEach) {
      add(count * heapBytesOfEach, count * directBytesOfEach);
      files += count * filesOfEach;
    }
  }

  static Stream<Node> nodes() {
    List<Node> nodes = new ArrayList<>();
    for (long heapMib : List.of(256, 384, 512, 1024, 2048, 4096, 8192)) {
      // The limit of start-node, that of an embedded node, and that in the options of version 1.0.0.
      for (long directMib : List.of(128 + heapMib / 2, heapMib, 256L)) {
        for (long files : List.of(4096, 65_536, 1 << 20)) {
          ProcessLimits limits = new ProcessLimits(heapMib * MIB, directMib * MIB, new OpenFiles(files));
          for (int services = 0; services < 16; services++) {
            nodes.add(new Node(limits, (services & 1) != 0, (services & 2) != 0, (services & 4) != 0, (services & 8) != 0));
          }
        }
      }
    }
    // The manual asks for 384 MiB if a node has all three services.
    return nodes.stream().filter(node -> node.limits().heapBytes() >= 384 * MIB
        || !(node.hasFiles() && node.hasZooKeeper() && node.hasEtcd()));
  }

  /** The settings of a node's ports, with one pool. */
  private record Ports(HttpSettings http, Optional<S3Settings> s3, int chunkConnections, Optional<ZooKeeperSettings> zooKeeper,
      Optional<EtcdSettings> etcd) {
    static Ports of(Node node, Config config) {
      ProcessLimits limits = node.limits().withFileStore(node.hasFiles());
      ConnectionPool pool = NodeMemory.newPool(config, limits);
      return new Ports(HttpSettings.from(config, limits, pool),
          node.hasFiles() ? Optional.of(S3Settings.from(config, limits, pool)) : Optional.empty(),
          node.hasFiles() ? FileFrontend.setAsideChunkConnections(config, limits, pool) : 0,
          node.hasZooKeeper() ? Optional.of(ZooKeeperSettings.from(config, false, limits, pool)) : Optional.empty(),
          node.hasEtcd() ? Optional.of(EtcdFrontend.checked(config, limits, pool)) : Optional.empty());
    }

    List<Allowance> connections() {
      return Stream.of(Optional.of(http.connections().served()), s3.map(S3Settings::connections),
          etcd.map(on -> on.port().connections()), zooKeeper.map(on -> on.port().connections())).flatMap(Optional::stream).toList();
    }

    List<Allowance> allowances() {
      List<Allowance> all = new ArrayList<>(connections());
      etcd.ifPresent(on -> all.add(on.gateway().watchers()));
      zooKeeper.ifPresent(on -> all.add(on.gateway().watches()));
      all.add(http.connections().watchers());
      return all;
    }
  }

  private static int fill(Allowance allowance) {
    return allowance.holdUpTo(Integer.MAX_VALUE);
  }

  @ParameterizedTest
  @MethodSource("nodes")
  void allBudgetsTogetherFitTheLimitsOfTheProcessWhicheverQuotaFillsFirst(Node node) {
    Config config = node.config();
    ProcessLimits limits = node.limits().withFileStore(node.hasFiles());
    Ports ports = Ports.of(node, config);
    for (Allowance first : ports.allowances()) {
      ports.allowances().forEach(allowance -> allowance.holdUpTo(0));
      fill(first);
      Sum sum = new Sum(node.hasTls());

      addCore(sum, config, limits, node.hasTls() ? PEER_TLS_BYTES : 0);
      addHttp(sum, ports.http(), limits);
      ports.s3().ifPresent(s3 -> addFiles(sum, s3, ports.chunkConnections(), limits));
      ports.zooKeeper().ifPresent(zooKeeper -> addZooKeeper(sum, config, zooKeeper));
      ports.etcd().ifPresent(etcd -> addEtcd(sum, etcd));

      assertThat(sum.heapBytes).as("heap").isLessThanOrEqualTo(limits.heapBytes());
      assertThat(sum.directBytes).as("direct memory").isLessThanOrEqualTo(limits.directBytes());
      assertThat(sum.files).as("open files").isLessThanOrEqualTo(limits.files().limit());
    }
  }

  private static void addCore(Sum sum, Config config, ProcessLimits limits, long tlsBytes) {
    Config artery = config.getConfig("pekko.remote.artery.advanced");
    long recordBytes = (long) (limits.heapBytes() * config.getDouble("flotilla.raft.max-state-heap-share") / 3);
    sum.add(IDLE_NODE_BYTES + REQUEST_COUNTER_BYTES + recordBytes, 0);
    sum.add(config.getBytes("flotilla.raft.log-cache-size") + config.getBytes("flotilla.raft.max-in-flight-size"), 0);
    sum.add(0, artery.getBytes("maximum-frame-size") * artery.getInt("buffer-pool-size"));
    sum.add(0, artery.getBytes("maximum-large-frame-size") * artery.getInt("large-buffer-pool-size"));
    sum.addConnections(RemotingLimits.from(config, limits).maxConnections(), 28 * KIB + tlsBytes * 3 / 4, 0, 2);
    sum.addConnections(Math.min(limits.heapBytes() / (2 * MIB), limits.files().forShuffle()), 16 * KIB + tlsBytes / 4, 0, 2);
    sum.files += limits.files().forDatabase();
  }

  private static void addHttp(Sum sum, HttpSettings http, ProcessLimits limits) {
    ConnectionBudget budget = http.connections();
    long bufferBytes = 16 * KIB; // One write.
    long eventPageBytes = limits.heapBytes() / 16;
    sum.add(http.maxRequestBytesInFlight() + http.maxBatchBytes() + eventPageBytes, 0); // The last body may exceed the limit.
    sum.addClients(Math.min(fill(budget.served()) + fill(budget.watchers()), budget.maxFiles()), 40 * KIB, bufferBytes);
    sum.addClients(budget.spare(), 20 * KIB, 0);
    sum.addConnections(TcpServer.SPARE_CONNECTIONS, 64 * KIB, bufferBytes, 0); // Some of those have unread metrics.
  }

  private static void addFiles(Sum sum, S3Settings s3, int chunkConnections, ProcessLimits limits) {
    long transferBytes = limits.heapBytes() / 8;
    long documentBytes = limits.heapBytes() / 16 + limits.heapBytes() / 32;
    long wideDownloadBytes = 8 * 2 * 960 * KIB;
    sum.add(transferBytes + documentBytes, wideDownloadBytes + 2 * NETTY_CHUNK_BYTES);
    sum.addClients(fill(s3.connections()) + S3Port.SPARE_CONNECTIONS, 32 * KIB, 320 * KIB);
    sum.add(0, s3.withLargeBuffers() * 576L * KIB);
    // Chains take at most half of the chunk port.
    sum.addConnections(chunkConnections / 2, 320 * KIB, 0, 3);
    sum.addConnections(chunkConnections / 2, 64 * KIB, 0, 2);
  }

  private static void addZooKeeper(Sum sum, Config config, ZooKeeperSettings settings) {
    PortSettings port = settings.port();
    long requestBytes = 2 * (port.maxBytesInFlight() + port.maxFrameBytes()) + port.maxUnparsedBytes();
    long answerAndEventBytes = 2L * settings.gateway().maxHeldBytes() + 4 * MIB + config.getBytes("flotilla.kv.max-pending-answer-size");
    sum.add(requestBytes + answerAndEventBytes, port.maxUnsentBytes() * 5 / 4 + NETTY_CHUNK_BYTES);
    sum.add(512L * fill(settings.gateway().watches()), 0);
    sum.addClients(fill(port.connections()) + TcpServer.SPARE_CONNECTIONS, 7 * KIB, 0);
  }

  /** The sizes of a connection, a call and a watcher are estimates from their objects and windows. */
  private static void addEtcd(Sum sum, EtcdSettings settings) {
    long allowanceBytes = io.flotilla.etcd.socket.PortSettings.ALLOWANCE_BYTES + settings.gateway().answerAllowanceBytes()
        + io.flotilla.etcd.socket.PortSettings.PROBE_ALLOWANCE_BYTES;
    sum.add(2 * settings.port().maxBytesInFlight() + settings.gateway().maxAnswerBytes(),
        settings.gateway().maxAnswerBytes() + NETTY_CHUNK_BYTES);
    sum.add(4 * KIB * settings.port().maxCalls() + 640L * fill(settings.gateway().watchers()), 0);
    sum.add(io.flotilla.etcd.socket.PortSettings.PROBE_BYTES, 0);
    sum.addClients(fill(settings.port().connections()) + TcpServer.SPARE_CONNECTIONS, 20 * KIB + allowanceBytes, 16 * KIB);
  }

  private static Node usualNode(long heapMib, boolean hasAllPorts, boolean hasTls) {
    ProcessLimits limits = new ProcessLimits(heapMib * MIB, (128 + heapMib / 2) * MIB, new OpenFiles(1 << 20));
    return new Node(limits, hasAllPorts, hasAllPorts, hasTls, hasAllPorts);
  }

  @Test
  void withTlsAndTheDefaultHeapAnyOneOfAllPortsHasRoomFor500Connections() {
    Node node = usualNode(512, true, true);

    assertThat(Ports.of(node, node.config()).connections()).map(Allowance::limit).hasSize(4).allMatch(limit -> limit >= 500);
  }

  @ParameterizedTest
  @CsvSource({"512, false, false", "512, false, true", "512, true, false", "512, true, true", "2048, true, false", "2048, true, true"})
  void theManualStatesTheLimits(long heapMib, boolean hasAllPorts, boolean hasTls) throws IOException {
    Node node = usualNode(heapMib, hasAllPorts, hasTls);
    List<Allowance> allowances = Ports.of(node, node.config()).allowances();
    StringBuilder row = new StringBuilder("| %s MiB | %s%s |".formatted(count(heapMib), hasAllPorts ? "all" : "REST", hasTls ? ", TLS" : ""));
    for (Allowance allowance : allowances.subList(0, allowances.size() - 1)) { // REST's watchers have the figures of its connections.
      allowances.forEach(any -> any.holdUpTo(0));
      int most = allowance.limit();
      allowances.stream().filter(other -> !other.equals(allowance)).forEach(BudgetsTest::fill);
      row.append(" %s to %s |".formatted(count(allowance.limit()), count(most)));
    }

    assertThat(Files.readAllLines(Path.of("../docs/connections.md")).stream().filter(line -> line.matches("\\| [\\d,]+ MiB .*")))
        .contains(row + (hasAllPorts ? "" : " |".repeat(5)));
  }

  @Test
  void theManualStatesTheLimitsOfEtcdsPort() throws IOException {
    List<EtcdSettings> both = Stream.of(512, 2048)
        .map(heapMib -> new Node(usualNode(heapMib, false, false).limits(), false, false, false, true))
        .map(node -> Ports.of(node, node.config()).etcd().orElseThrow()).toList();
    Stream<ToIntFunction<EtcdSettings>> figures =
        Stream.of(etcd -> etcd.port().connections().limit(), etcd -> etcd.port().maxCalls(),
            etcd -> etcd.gateway().watchers().limit());

    assertThat(Files.readAllLines(Path.of("../docs/etcd.md")).stream().filter(line -> line.startsWith("| `max-")).collect(joining()))
        .contains(figures.map(figure -> "| %s | %s |"
            .formatted(count(figure.applyAsInt(both.getFirst())), count(figure.applyAsInt(both.getLast())))).toList());
  }

  @Test
  void aHeapThatIsTooSmallForItsPortsGetsAWarningUnlessTheLimitIsExplicit() {
    assertThat(warningsWithAllPorts("auto", 256)).singleElement().asString().contains("too little memory", "-Xmx");
    assertThat(warningsWithAllPorts("auto", 384)).isEmpty();
    assertThat(warningsWithAllPorts("28", 256)).isEmpty();
  }

  private static List<String> warningsWithAllPorts(String maxConnections, long heapMib) {
    Node node = usualNode(heapMib, true, true);
    Config config = ConfigFactory.parseString("flotilla.http.max-connections = " + maxConnections).withFallback(node.config());
    Logger log = (Logger) LoggerFactory.getLogger(NodeMemory.class);
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    log.addAppender(lines);
    log.setLevel(Level.WARN);
    try {
      var _ = NodeMemory.newPool(config, node.limits());
    } finally {
      log.setLevel(null);
      log.detachAppender(lines);
    }
    // Other tests log at the same time.
    String thread = Thread.currentThread().getName();
    synchronized (lines) {
      return lines.list.stream().filter(line -> line.getThreadName().equals(thread)).map(ILoggingEvent::getFormattedMessage).toList();
    }
  }

  private static String count(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }
}
