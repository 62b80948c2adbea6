package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.flotilla.mapreduce.io.WorkFolder;
import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.DiskFloor;
import io.flotilla.mapreduce.job.MapOutput;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.mapreduce.shuffle.SegmentServer;
import io.flotilla.mapreduce.shuffle.Shuffle;
import io.flotilla.tls.Refusals;
import io.flotilla.tls.TlsFiles;
import io.flotilla.tls.TlsSettings;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** TLS from PKCS #12 files. Each has one certificate without a DNS name, and also serves as a trust store. */
@Tag("slow")
@Tag("cluster")
class KeyStoresTest {
  @TempDir
  private static Path folder;

  @BeforeAll
  static void createKeyStores() throws IOException, InterruptedException {
    for (String name : List.of("node", "stranger", "forged")) {
      Process keytool = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
          "-genkeypair", "-keyalg", "EC", "-dname", "CN=" + name.replace("forged", "node"),
          "-keystore", name + ".p12", "-storepass", "own-secret")
          .directory(folder.toFile()).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
      assertThat(keytool.waitFor()).isZero();
    }
  }

  /** The JDK's client presents only the forged certificate, because that has the trusted one's subject. */
  @ParameterizedTest
  @CsvSource({"stranger, 0", "forged, 1"})
  void remotingRefusesACertificateThatIsNotInTheTrustStore(String name, int presented) throws IOException {
    Number refusals = Refusals.countOf("flotilla.remoting.tls");
    long before = refusals.longValue();
    ActorTestKit node = ActorTestKit.create(NodeSettings.SYSTEM, ConfigFactory.parseString("""
        pekko { loglevel = OFF, actor.provider = remote, remote.artery.canonical.port = 0 }""")
        .withFallback(remoting("node", "node").config()));
    TlsFiles stranger = new TlsFiles(jobsOf(remoting(name, "node")).tls().orElseThrow());
    try (Socket socket = stranger.context().getSocketFactory()
        .createSocket("127.0.0.1", node.system().address().getPort().orElseThrow())) {
      socket.setSoTimeout(60_000);
      assertThatThrownBy(() -> new DataInputStream(socket.getInputStream()).readByte())
          .isInstanceOf(IOException.class).isNotInstanceOf(SocketTimeoutException.class);
      assertThat(refusals.longValue()).isGreaterThanOrEqualTo(before + presented);
    } finally {
      node.shutdownTestKit();
    }
  }

  @ParameterizedTest
  @CsvSource({"node, no output of job", "stranger, PKIX"})
  void mapOutputIsFetchedOnlyFromTrustedNodes(String serverName, String reason) throws IOException, InterruptedException {
    Optional<TlsFiles> serverTls = jobsOf(remoting(serverName, "node")).tls().map(TlsFiles::new);
    Optional<TlsSettings> taskTls = jobsOf(remoting("node", "node")).withoutTlsKey().tls();
    WorkFolder work = new WorkFolder(folder.resolve("work"));
    try (SegmentServer server = SegmentServer.start(work, "127.0.0.1", 0, serverTls);
        Shuffle shuffle = new Shuffle(work, "n1", 0, folder, taskTls, DiskFloor.NONE)) {
      AttemptId attempt = new AttemptId(new TaskId("job", TaskId.Phase.MAP, 0), 1);
      shuffle.fetch(
          List.of(new MapOutput(attempt, "n2", "127.0.0.1", server.port(), MapOutput.secretOf("job", server.secret()))),
          () -> { });
      assertThat(shuffle.lost().get(0)).contains(reason);
    }
    assertThat(taskTls.orElseThrow().keyStores().orElseThrow().own()).isEmpty();
  }

  @Test
  void keyStoresAllowOtherAddressesThanLoopback() {
    NodeSettings settings = read(stores("node", "node") + """
        , remoting.host = 10.0.0.1, mapreduce.shuffle.host = 10.0.0.1
        http { host = 10.0.0.1, tls { key-store = node.p12, password = own-secret } }""");
    assertThat(settings.httpUrl()).startsWith("https://");
    assertThat(settings.config().getString("pekko.remote.artery.transport")).isEqualTo("tls-tcp");
    assertThat(settings.http().toString() + jobsOf(settings)).contains("node.p12").doesNotContain("own-secret");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      remoting.tls.password = wrong-secret             | node.p12: must be a PKCS #12 file that the configured password opens
      remoting.tls.trust-store = missing.p12           | missing.p12: must be a PKCS #12 file
      remoting.tls.trust-store = ""                    | flotilla.remoting.tls.trust-store = : must be
      remoting.tls.key-store = ""                      | flotilla.remoting.tls.key-store = : must be
      http.tls.password = own-secret                   | flotilla.http.tls.key-store = : must be
      remoting.tls.peer-name = node                    | flotilla.remoting.tls.peer-name = node: needs PEM files
      remoting.tls.ca = ca.pem                         | flotilla.remoting.tls: must have either a key-store or PEM files
      http.tls { certificate = a, key = b, client-ca = c } | client-ca needs PEM files in flotilla.remoting.tls""")
  void noSettingIsIgnored(String setting, String message) {
    assertThatThrownBy(() -> read(stores("node", "node") + ", " + setting)).isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message).hasMessageNotContaining("-secret");
  }

  private static NodeSettings remoting(String own, String trusted) {
    return read(stores(own, trusted));
  }

  private static String stores(String own, String trusted) {
    return """
        remoting.tls { key-store = "%s.p12", password = own-secret, trust-store = "%s.p12", trust-store-password = own-secret }"""
        .formatted(folder.resolve(own), folder.resolve(trusted));
  }

  private static NodeSettings read(String settings) {
    return NodeSettings.from(
        ConfigFactory.parseString("flotilla { node.id = n1, persistence.directory = data, %s }".formatted(settings)));
  }

  private static MapReduceSettings jobsOf(NodeSettings node) {
    return MapReduceSettings.from(node.config());
  }
}
