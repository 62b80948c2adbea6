package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import io.flotilla.node.LocalToken;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.testing.Authority;
import io.flotilla.tls.TlsFiles;
import io.flotilla.tls.TlsSettings;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator sees of a client with an expired certificate, at each port that asks for one. */
@Tag("slow")
@Tag("cluster")
class RefusedCertificatesTest {
  /** The block of settings of each port. The last three ports are those of remoting, links and chunks. */
  private static final List<String> BLOCKS = List.of("http", "etcd", "zookeeper", "remoting", "remoting", "remoting");

  @TempDir
  private Path folder;
  private final int firstPort = LocalCluster.freePorts(BLOCKS.size() + 1);

  @Test
  void eachRefusalIsCountedTheFirstIsLoggedAndAHealthCheckIsSilent() throws Exception {
    assumeMoreLoopbackAddresses();
    Authority authority = Authority.create(folder);
    TlsSettings own = authority.issue("node", "flotilla-node");
    TlsFiles expired = new TlsFiles(authority.issueExpired("bob", "flotilla-node"));
    Process node = startNode();
    try (HttpClient http = HttpClient.newBuilder().sslContext(new TlsFiles(own.withoutKey()).context()).build()) {
      Await.until("the node is ready", () -> get(http, "/readyz").statusCode() == 200);

      for (int index = 0; index < BLOCKS.size(); index++) {
        connect(index).close();
        expectRefusal(expired, index);
        expectRefusal(expired, index);
      }

      List<String> warnings = Files.readAllLines(folder.resolve("log")).stream()
          .filter(line -> line.matches(".*(WARN|ERROR).*(127\\.0\\.0\\.2\\d|(?i:certificate|ssl)).*")).toList();
      assertThat(warnings).hasSameSizeAs(BLOCKS);
      for (int index = 0; index < BLOCKS.size(); index++) {
        assertThat(warnings.get(index))
            .contains("flotilla.%s.tls".formatted(BLOCKS.get(index)), clientOf(index), "CN=bob has expired at");
      }
      assertThat(get(http, "/metrics").body().lines().filter(line -> line.startsWith("flotilla_tls_"))).contains(
          "flotilla_tls_certificates_refused_total{port=\"http\"} 2.0",
          "flotilla_tls_certificates_refused_total{port=\"etcd\"} 2.0",
          "flotilla_tls_certificates_refused_total{port=\"zookeeper\"} 2.0",
          "flotilla_tls_certificates_refused_total{port=\"remoting\"} 6.0");
      expectLinesForClientsWithoutTls();
    } finally {
      node.destroyForcibly().waitFor();
    }
  }

  private void expectLinesForClientsWithoutTls() throws IOException {
    Map<String, Integer> ports = Map.of("rest", 0, "etcd", 1, "zookeeper", 2, "s3", BLOCKS.size());
    for (Map.Entry<String, Integer> port : ports.entrySet()) {
      try (Socket socket = connect(port.getValue())) {
        socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        String start = "refused: port=%s kind=credentials address=%s:".formatted(port.getKey(), clientOf(port.getValue()));
        Await.until(start, () -> Files.readAllLines(folder.resolve("log")).stream()
            .anyMatch(line -> line.contains(start) && line.contains("the client does not use TLS")));
      }
    }
  }

  private Process startNode() throws IOException {
    Files.writeString(folder.resolve("node.conf"), """
        flotilla {
          access = on
          persistence.directory = data
          http { port = %d, tls { certificate = node.pem, key = node.key, client-ca = ca.pem } }
          etcd { port = %d, tls { certificate = node.pem, key = node.key, client-ca = ca.pem } }
          zookeeper { port = %d, tls { certificate = node.pem, key = node.key, client-ca = ca.pem } }
          remoting { port = %d, tls { certificate = node.pem, key = node.key, ca = ca.pem } }
          cluster.initial-nodes = [{ id = n1, host = "127.0.0.1", port = %<d }]
          links.port = %d
          files { enabled = on, chunks.port = %d, s3.port = %d }
        }
        """.formatted(firstPort, firstPort + 1, firstPort + 2, firstPort + 3, firstPort + 4, firstPort + 5, firstPort + 6));
    return Cli.startNode(folder, folder.resolve("log"), List.of("-Xmx512m"), List.of("--id", "n1", "--config", "node.conf"));
  }

  /** It differs from the node's address, so the log cannot pass with that one. */
  private static String clientOf(int index) {
    return "127.0.0.2" + index;
  }

  private static void assumeMoreLoopbackAddresses() throws IOException {
    try {
      new ServerSocket(0, 1, InetAddress.ofLiteral(clientOf(0))).close();
    } catch (BindException _) {
      abort("needs more loopback addresses than 127.0.0.1");
    }
  }

  private Socket connect(int index) throws IOException {
    return new Socket("127.0.0.1", firstPort + index, InetAddress.ofLiteral(clientOf(index)), 0);
  }

  private void expectRefusal(TlsFiles client, int index) throws IOException {
    try (Socket socket = client.context().getSocketFactory().createSocket(connect(index), "localhost", 0, true)) {
      socket.setSoTimeout((int) Await.LIMIT.toMillis());
      assertThatThrownBy(() -> new DataInputStream(socket.getInputStream()).readByte())
          .isInstanceOf(IOException.class).isNotInstanceOf(SocketTimeoutException.class);
    }
  }

  private HttpResponse<String> get(HttpClient http, String path) throws IOException, InterruptedException {
    String token = Files.readString(folder.resolve("data").resolve(LocalToken.FILE)).strip();
    return http.send(HttpRequest.newBuilder(URI.create("https://localhost:" + firstPort + path))
        .header("Authorization", "Bearer " + token).build(), HttpResponse.BodyHandlers.ofString());
  }
}
