package io.flotilla.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends commands to a fake node with HTTPS. Its key and the certificates are test resources. They were created with {@code keytool -genkeypair
 * -validity 36500}.
 */
class HttpsEndpointTest {
  private static final byte[] WRITTEN = "{\"version\":3,\"revision\":17}".getBytes(StandardCharsets.UTF_8);

  private final CapturedCommandLine flotilla = new CapturedCommandLine();
  private HttpsServer node;

  @TempDir
  private Path folder;

  @BeforeEach
  void startNode() throws Exception {
    node = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.setHttpsConfigurator(new HttpsConfigurator(serving()));
    node.createContext("/v1/kv/greeting", exchange -> {
      exchange.sendResponseHeaders(200, WRITTEN.length);
      exchange.getResponseBody().write(WRITTEN);
      exchange.close();
    });
    node.start();
  }

  @AfterEach
  void stopNode() {
    node.stop(0);
  }

  @Test
  void aNodeWithATrustedCertificateIsUsed() {
    assertThat(put("--cacert", resource("node.pem").toString())).isZero();
    assertThat(flotilla.out().strip()).isEqualTo("version 3 revision 17");
  }

  @Test
  void anUntrustedCertificateIsReported() {
    assertThat(put()).isEqualTo(1);
    assertThat(flotilla.err()).contains(url() + ": no secure connection", "certification path", "--cacert");
  }

  @Test
  void theCertificateOfAnotherNodeDoesNotCount() {
    assertThat(put("--cacert", resource("other.pem").toString())).isEqualTo(1);
    assertThat(flotilla.err()).contains("no secure connection");
  }

  @Test
  void aFileWithoutCertificatesIsReported() throws IOException {
    Path empty = Files.createFile(folder.resolve("empty.pem"));
    assertThat(put("--cacert", empty.toString())).isEqualTo(2);
    assertThat(flotilla.err()).contains(empty.toString(), "it has none");
  }

  @Test
  void aMissingCertificateFileIsReported() {
    Path missing = folder.resolve("missing.pem");
    assertThat(put("--cacert", missing.toString())).isEqualTo(2);
    assertThat(flotilla.err()).contains(missing.toString(), "NoSuchFile");
  }

  @Test
  void benchRefusesHttpsEndpoints() {
    assertThat(flotilla.run("bench", "--endpoint", url())).isEqualTo(2);
    assertThat(flotilla.err()).contains(url(), "without TLS");
  }

  @Test
  void upRefusesTlsSettings() {
    assertThat(flotilla.run("up", "--data", folder.resolve("data").toString(), "-Dflotilla.http.tls.certificate=node.pem")).isEqualTo(2);
    assertThat(flotilla.err()).contains("flotilla.http.tls.certificate", "plain HTTP");
  }

  private int put(String... more) {
    List<String> arguments = new ArrayList<>(List.of("kv", "put", "greeting", "hello", "--endpoint", url()));
    arguments.addAll(List.of(more));
    return flotilla.run(arguments.toArray(String[]::new));
  }

  private String url() {
    return "https://127.0.0.1:" + node.getAddress().getPort();
  }

  private static Path resource(String name) {
    try {
      return Path.of(HttpsEndpointTest.class.getResource("/tls/" + name).toURI());
    } catch (URISyntaxException e) {
      throw new AssertionError(e);
    }
  }

  private static SSLContext serving() throws GeneralSecurityException, IOException {
    char[] password = "secret".toCharArray();
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(KeyStore.getInstance(resource("node.p12").toFile(), password), password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context;
  }
}
