package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.client.KvClients;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes and a cluster client use PKCS #12 key stores instead of PEM files, for remoting, HTTP and map output. */
@Tag("slow")
@Tag("cluster")
class KeyStoreClusterTest {
  private static final List<Process> nodes = new ArrayList<>();

  @TempDir
  private static Path folder;
  private static int httpPort;
  private static int remotingPort;

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    createKeyStores();
    httpPort = LocalCluster.freePorts(4);
    remotingPort = httpPort + 2;
    startNode("n1", 0);
    startNode("n2", 1);
    for (String log : List.of("n1.log", "n2.log")) {
      Await.until(log + " says that its node is ready", () -> Files.readString(folder.resolve(log)).contains(" is ready: "));
    }
  }

  @AfterAll
  static void stop() {
    nodes.forEach(node -> node.destroyForcibly().onExit().join());
  }

  @Test
  void aClusterClientReadsWhatWasWrittenOverHttps() {
    Config config = ConfigFactory.parseString("""
        flotilla.remoting.tls { key-store = "%s", password = "secret", trust-store = "%s", trust-store-password = "trusted" }
        """.formatted(folder.resolve("client.p12"), folder.resolve("ca.p12")));
    Await.until("the key is written", () -> flotilla("kv", "put", "visits", "41").status() == 0);

    try (KvClient client = KvClients.connect(List.of("127.0.0.1:" + remotingPort), config)) {
      Await.until("the client reads the key",
          () -> client.get("visits").toCompletableFuture().join() instanceof KvReply.Found found && found.number() == 41);
    }
  }

  @Test
  void aJobFetchesItsMapOutput() throws IOException, InterruptedException {
    Files.writeString(folder.resolve("book.txt"), "stale tales\nstale\n");
    Path output = folder.resolve("counts");

    Cli.Result run = flotilla("mr", "run", "wordcount", "--input", "book.txt", "--output", output.toString(), "--reducers", "1");

    assertThat(run.status()).as(run.err()).isZero();
    assertThat(Files.readAllLines(output.resolve("part-r-00000"))).containsExactly("stale\t2", "tales\t1");
  }

  /** The certificates have no DNS name in common, which PEM files would need. */
  private static void createKeyStores() throws IOException, InterruptedException {
    for (String name : List.of("node", "client")) {
      keytool("-genkeypair -keyalg EC -keystore %1$s.p12 -storepass secret -dname CN=%1$s -ext san=ip:127.0.0.1", name);
      keytool("-exportcert -rfc -keystore %1$s.p12 -storepass secret -file %1$s.pem", name);
      keytool("-importcert -noprompt -alias %1$s -file %1$s.pem -keystore ca.p12 -storepass trusted", name);
    }
  }

  private static void keytool(String arguments, String name) throws IOException, InterruptedException {
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    List<String> command = new ArrayList<>(List.of(keytool, "-J-XX:TieredStopAtLevel=1"));
    command.addAll(List.of(arguments.formatted(name).split(" ")));
    Cli.Result result = Cli.run(new ProcessBuilder(command).directory(folder.toFile()));
    assertThat(result.status()).as("%s", result).isZero();
  }

  private static void startNode(String id, int index) throws IOException {
    Files.writeString(folder.resolve(id + ".conf"), """
        flotilla {
          http { port = %d, tls { key-store = "node.p12", password = "secret" } }
          remoting.port = %d
          remoting.tls { key-store = "node.p12", password = "secret", trust-store = "ca.p12", trust-store-password = "trusted" }
          cluster.initial-nodes = [{ id = n1, host = "127.0.0.1", port = %d }, { id = n2, host = "127.0.0.1", port = %d }]
        }""".formatted(httpPort + index, remotingPort + index, remotingPort, remotingPort + 1));
    nodes.add(Cli.start(folder, folder.resolve(id + ".log"), "node", "--id", id, "--data", id, "--config", id + ".conf"));
  }

  private static Cli.Result flotilla(String... arguments) throws IOException, InterruptedException {
    Stream<String> endpoint = Stream.of("--endpoint", "https://127.0.0.1:" + httpPort, "--cacert", "node.pem", "--data", "n1");
    return Cli.run(folder, Stream.concat(Stream.of(arguments), endpoint).toArray(String[]::new));
  }
}
