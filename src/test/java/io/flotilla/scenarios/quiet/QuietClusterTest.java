package io.flotilla.scenarios.quiet;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three healthy nodes start for the first time, restart and stop. They must log no warning and no error. */
@Tag("slow")
@Tag("cluster")
class QuietClusterTest {
  /** On a busy machine, a restart can take so long that the other nodes would rightly report the absence. */
  static final String SLOW_RESTARTS = "flotilla.remoting.silence-timeout=3 m";
  private static final Pattern INFO = Pattern.compile("(\\S+ )?INFO .*");

  @TempDir
  private Path folder;

  /** A process limits repeated warnings, but always logs the first one. */
  @Test
  void processesWithAllServicesAreQuiet() throws Exception {
    try (LocalCluster nodes = LocalCluster.start(folder.resolve("cluster"), 3, SLOW_RESTARTS,
        "flotilla.http.max-connections=50", "flotilla.http.max-watchers=50", // The small heap would get a warning.
        "--zookeeper-port=" + LocalCluster.freePorts(5), "--etcd-port=" + LocalCluster.freePorts(5),
        "--s3-port=" + LocalCluster.freePorts(5))) {
      String leader = nodes.leader("meta");
      stop(nodes, List.of(leader));
      nodes.restart(leader);
      nodes.awaitReady(nodes.ids());
      stop(nodes, nodes.ids());
      nodes.restart(nodes.ids());
      nodes.awaitReady(nodes.ids());
      stop(nodes, nodes.ids());

      assertThatIsQuiet(logsOf(nodes));
    }
  }

  /** The application has a JVM of its own, because other tests in this one log warnings. */
  @Test
  void embeddedNodesAreQuietAndEachServiceAnswersItsFirstRequest() throws Exception {
    Path logback = Files.writeString(folder.resolve("logback.xml"), """
        <configuration>
          <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
            <encoder><pattern>%d{HH:mm:ss.SSS} %level %logger - %replace(%msg){'\\n', ' '}%n</pattern></encoder>
          </appender>
          <root level="INFO"><appender-ref ref="out"/></root>
        </configuration>
        """);
    Cli.Result result = Cli.run(new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow", "-Xmx1g", "-XX:TieredStopAtLevel=1",
        "-Dlogback.configurationFile=" + logback, "-cp", System.getProperty("java.class.path"),
        ThreeEmbeddedNodes.class.getName(), Integer.toString(LocalCluster.freePorts(ThreeEmbeddedNodes.PORTS)))
        .directory(folder.toFile()));

    assertThatIsQuiet(result.out() + result.err());
    assertThat(result.status()).isZero();
  }

  @Test
  void aNodeThatStaysAwayIsReported() throws Exception {
    try (Socket absent = new Socket()) {
      absent.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      String address = "127.0.0.1:" + absent.getLocalPort();
      int port = LocalCluster.freePorts(2);
      Path config = Files.writeString(folder.resolve("n1.conf"), """
          flotilla {
            node.id = n1, persistence.directory = n1, cluster.initial-nodes = "n1=127.0.0.1:%d,n2=%s"
            remoting { port = %d, silence-timeout = 1 s }, http.port = %d
          }""".formatted(port, address, port, port + 1));
      Path log = folder.resolve("n1.log");
      Process node = Cli.startNode(folder, log, List.of("-Xmx256m"), List.of("--config", config.toString()));
      try {
        Await.until("a warning", () -> !node.isAlive() || Files.readString(log).contains("unreachable for"));
      } finally {
        node.destroyForcibly().waitFor();
      }

      assertThat(log).content().containsPattern("WARN .* The node at %s has been unreachable for 4 s".formatted(address));
    }
  }

  private static void stop(LocalCluster nodes, List<String> ids) throws Exception {
    List<ProcessHandle> processes = ids.stream().map(id -> ProcessHandle.of(nodes.pid(id)).orElseThrow()).toList();
    processes.forEach(ProcessHandle::destroy);
    for (ProcessHandle process : processes) {
      process.onExit().get(Await.LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
  }

  private static String logsOf(LocalCluster nodes) throws IOException {
    Path logs = nodes.folder().resolve("logs");
    StringBuilder all = new StringBuilder();
    for (String id : nodes.ids()) {
      all.append(Files.readString(logs.resolve(id + ".log"))).append(Files.readString(logs.resolve(id + ".out")));
    }
    return all.toString();
  }

  /** A stack trace that has bypassed the logger counts too. The JVM's note about its environment does not. */
  private static void assertThatIsQuiet(String log) {
    assertThat(log.lines().filter(line -> !INFO.matcher(line).matches() && !line.contains("Picked up "))).isEmpty();
    assertThat(log).contains("n1 belongs to cluster", "n2 belongs to cluster", "n3 belongs to cluster");
  }
}
