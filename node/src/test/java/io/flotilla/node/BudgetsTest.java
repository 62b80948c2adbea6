package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.etcd.EtcdSettings;
import io.flotilla.http.HttpSettings;
import io.flotilla.net.RemotingLimits;
import io.flotilla.os.OpenFiles;
import io.flotilla.os.ProcessLimits;
import io.flotilla.port.TcpServer;
import io.flotilla.s3.S3Settings;
import io.flotilla.zookeeper.ZooKeeperSettings;
import io.flotilla.zookeeper.socket.PortSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Adds up what a node holds when all its ports are at their default limits. The sizes of connections are those of stalled clients, from
 * class histograms and the JVM's count of direct memory. {@code StalledClientsTest} does the same to a real node.
 */
class BudgetsTest {
  private static final long KIB = 1 << 10;
  private static final long MIB = 1 << 20;
  private static final long TLS_BYTES = 100 * KIB;
  private static final long IDLE_NODE_BYTES = 22 * MIB;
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
    private long heapBytes;
    private long directBytes;
    private long files;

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

  @ParameterizedTest
  @MethodSource("nodes")
  void allBudgetsTogetherFitTheLimitsOfTheProcess(Node node) {
    Config config = node.config();
    ProcessLimits limits = node.limits().withFileStore(node.hasFiles());
    long tlsBytes = node.hasTls() ? TLS_BYTES : 0;
    Sum sum = new Sum();

    addCore(sum, config, limits, tlsBytes);
    addHttp(sum, config, limits, tlsBytes);
    if (node.hasFiles()) {
      addFiles(sum, config, limits, tlsBytes);
    }
    if (node.hasZooKeeper()) {
      addZooKeeper(sum, config, limits, node.hasTls());
    }
    if (node.hasEtcd()) {
      addEtcd(sum, EtcdFrontend.checked(config, limits), node.hasTls());
    }

    assertThat(sum.heapBytes).as("heap").isLessThanOrEqualTo(limits.heapBytes());
    assertThat(sum.directBytes).as("direct memory").isLessThanOrEqualTo(limits.directBytes());
    assertThat(sum.files).as("open files").isLessThanOrEqualTo(limits.files().limit());
  }

  private static void addCore(Sum sum, Config config, ProcessLimits limits, long tlsBytes) {
    Config artery = config.getConfig("pekko.remote.artery.advanced");
    long recordBytes = (long) (limits.heapBytes() * config.getDouble("flotilla.raft.max-state-heap-share") / 3);
    sum.add(IDLE_NODE_BYTES + recordBytes, 0);
    sum.add(config.getBytes("flotilla.raft.log-cache-size") + config.getBytes("flotilla.raft.max-in-flight-size"), 0);
    sum.add(0, artery.getBytes("maximum-frame-size") * artery.getInt("buffer-pool-size"));
    sum.add(0, artery.getBytes("maximum-large-frame-size") * artery.getInt("large-buffer-pool-size"));
    sum.addConnections(RemotingLimits.from(config, limits).maxConnections(), 28 * KIB + tlsBytes * 3 / 4, 0, 2);
    sum.addConnections(Math.min(limits.heapBytes() / (2 * MIB), limits.files().forShuffle()), 16 * KIB + tlsBytes / 4, 0, 2);
    sum.files += limits.files().forDatabase();
  }

  private static void addHttp(Sum sum, Config config, ProcessLimits limits, long tlsBytes) {
    HttpSettings http = HttpSettings.from(config, limits);
    long bufferBytes = 16 * KIB; // One write.
    long eventPageBytes = limits.heapBytes() / 16;
    sum.add(http.maxRequestBytesInFlight() + http.maxBatchBytes() + eventPageBytes, 0); // The last body may exceed the limit.
    sum.addConnections(http.maxConnections(), 40 * KIB + tlsBytes, bufferBytes, 1);
    sum.addConnections(http.maxWatchers(), 32 * KIB + tlsBytes, bufferBytes, 1);
    sum.addConnections(http.spareConnections(), 20 * KIB + tlsBytes, 0, 1);
    sum.addConnections(TcpServer.SPARE_CONNECTIONS, 64 * KIB, bufferBytes, 0); // Some of those have unread metrics.
  }

  private static void addFiles(Sum sum, Config config, ProcessLimits limits, long tlsBytes) {
    long transferBytes = limits.heapBytes() / 8;
    long documentBytes = limits.heapBytes() / 16 + limits.heapBytes() / 32;
    long wideDownloadBytes = 8 * 2 * 960 * KIB;
    sum.add(transferBytes + documentBytes, wideDownloadBytes + 2 * NETTY_CHUNK_BYTES);
    sum.addConnections(S3Settings.from(config, limits).maxConnections(), 32 * KIB + tlsBytes / 2, 768 * KIB, 1);
    // Chains take at most half of the chunk port.
    int chunkConnections = FileFrontend.maxChunkConnections(config, limits);
    sum.addConnections(chunkConnections / 2, 320 * KIB, 0, 3);
    sum.addConnections(chunkConnections / 2, 64 * KIB, 0, 2);
  }

  private static void addZooKeeper(Sum sum, Config config, ProcessLimits limits, boolean hasTls) {
    ZooKeeperSettings settings = ZooKeeperSettings.from(config, false, limits);
    PortSettings port = settings.port();
    long requestBytes = 2 * (port.maxBytesInFlight() + port.maxFrameBytes()) + port.maxUnparsedBytes();
    long answerAndEventBytes = 2L * settings.gateway().maxHeldBytes() + 4 * MIB + config.getBytes("flotilla.kv.max-pending-answer-size");
    sum.add(requestBytes + answerAndEventBytes, port.maxUnsentBytes() * 5 / 4 + NETTY_CHUNK_BYTES);
    sum.add(512L * settings.gateway().maxWatches(), 0);
    sum.addConnections(port.maxConnections() + TcpServer.SPARE_CONNECTIONS, (hasTls ? 28 : 7) * KIB, 0, 1);
  }

  /** The sizes of a connection, a call and a watcher are estimates from their objects and windows. */
  private static void addEtcd(Sum sum, EtcdSettings settings, boolean hasTls) {
    long allowanceBytes = io.flotilla.etcd.socket.PortSettings.ALLOWANCE_BYTES + settings.gateway().answerAllowanceBytes()
        + io.flotilla.etcd.socket.PortSettings.PROBE_ALLOWANCE_BYTES;
    sum.add(2 * settings.port().maxBytesInFlight() + settings.gateway().maxAnswerBytes(),
        settings.gateway().maxAnswerBytes() + NETTY_CHUNK_BYTES);
    sum.add(4 * KIB * settings.port().maxCalls() + 640L * settings.gateway().maxWatchers(), 0);
    sum.add(io.flotilla.etcd.socket.PortSettings.PROBE_BYTES, 0);
    sum.addConnections(settings.port().maxConnections() + TcpServer.SPARE_CONNECTIONS,
        (hasTls ? 80 : 20) * KIB + allowanceBytes, 16 * KIB, 1);
  }

  @ParameterizedTest
  @CsvSource({"512, false, false", "512, true, false", "512, false, true", "512, true, true", "2048, false, false", "2048, true, true"})
  void theManualStatesTheLimits(long heapMib, boolean hasFiles, boolean hasZooKeeper) throws IOException {
    ProcessLimits limits = new ProcessLimits(heapMib * MIB, (128 + heapMib / 2) * MIB, new OpenFiles(1 << 20));
    Config config = new Node(limits, hasFiles, hasZooKeeper, false, false).config();
    HttpSettings http = HttpSettings.from(config, limits);
    String s3 = hasFiles ? count(S3Settings.from(config, limits).maxConnections()) : "off";
    String zooKeeper = "off | off";
    if (hasZooKeeper) {
      ZooKeeperSettings settings = ZooKeeperSettings.from(config, false, limits);
      zooKeeper = count(settings.port().maxConnections()) + " | " + count(settings.gateway().maxWatches());
    }

    String row = "| %s MiB | %s | %s | %s | %s |".formatted(count(heapMib), count(http.maxConnections()), count(http.maxWatchers()), s3, zooKeeper);

    assertThat(Files.readAllLines(Path.of("../docs/connections.md")).stream().filter(line -> line.matches("\\| [\\d,]+ MiB .*"))).contains(row);
  }

  @Test
  void theManualStatesTheLimitsOfEtcdsPort() throws IOException {
    List<EtcdSettings> both = Stream.of(512, 2048)
        .map(heapMib -> new ProcessLimits(heapMib * MIB, (128 + heapMib / 2) * MIB, new OpenFiles(1 << 20)))
        .map(limits -> EtcdFrontend.checked(new Node(limits, false, false, false, true).config(), limits)).toList();
    Stream<ToIntFunction<EtcdSettings>> figures =
        Stream.of(etcd -> etcd.port().maxConnections(), etcd -> etcd.port().maxCalls(),
            etcd -> etcd.gateway().maxWatchers());

    assertThat(Files.readString(Path.of("../docs/etcd.md"))).contains(figures
        .map(figure -> "| %s | %s |"
            .formatted(count(figure.applyAsInt(both.getFirst())), count(figure.applyAsInt(both.getLast())))).toList());
  }

  private static String count(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }
}
