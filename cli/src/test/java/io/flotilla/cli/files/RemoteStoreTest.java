package io.flotilla.cli.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.flotilla.cli.Main;
import io.flotilla.tls.TlsFiles;
import io.flotilla.tls.TlsSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands for a store with a private CA. Each runs in a JVM that has only the test's variables and host names. */
@Tag("slow")
@Tag("tools")
class RemoteStoreTest {
  private final Map<String, String> environment = new HashMap<>();
  /** The host and the path of each request. */
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private HttpsServer store;
  private MockProxy proxy;
  private String host;

  @TempDir
  private Path folder;

  @BeforeEach
  void start() throws Exception {
    String pem = resource("store.pem");
    store = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/", this::answer);
    store.setHttpsConfigurator(new HttpsConfigurator(new TlsFiles(new TlsSettings(pem, pem, "", false)).context()));
    store.start();
    proxy = new MockProxy(store.getAddress());
    host = "s3.store.test:" + store.getAddress().getPort();
    Files.writeString(folder.resolve("hosts"), "127.0.0.1 s3.store.test docs.s3.store.test\n");
    environment.putAll(Map.of("AWS_ENDPOINT_URL", "https://" + host, "AWS_CA_BUNDLE", pem,
        "AWS_ACCESS_KEY_ID", "ID", "AWS_SECRET_ACCESS_KEY", "secret", "AWS_EC2_METADATA_DISABLED", "true"));
  }

  @AfterEach
  void stop() throws IOException {
    proxy.close();
    store.stop(0);
  }

  @Test
  void eachCommandRecommendsItsOwnOptionForTheCa() throws Exception {
    environment.remove("AWS_CA_BUNDLE");

    assertThat(run(1, "backup", "list", "s3://docs/shop")).contains("--s3-cacert", "AWS_CA_BUNDLE").doesNotContain("--cacert");
    assertThat(run(1, "files", "ls", "s3://docs")).contains("--cacert", "AWS_CA_BUNDLE");
    assertThat(requests).isEmpty();
  }

  @Test
  void theBundleIsTrustedUnlessTheOptionNamesAnotherCa() throws Exception {
    run(0, "files", "ls", "s3://docs");

    assertThat(run(1, "files", "ls", "s3://docs", "--cacert", resource("other.pem"))).contains("no secure connection");
    assertThat(requests).containsExactly(host + "/docs");
  }

  @Test
  void theBucketCanBeInTheHostName() throws Exception {
    environment.put("FLOTILLA_S3_ADDRESSING_STYLE", "virtual");

    run(0, "files", "cp", "hosts", "s3://docs/a b");

    assertThat(requests).containsExactly("docs." + host + "/a%20b");
  }

  @Test
  void theProxyGetsItsPasswordAndResolvesTheHost() throws Exception {
    Files.writeString(folder.resolve("hosts"), "");
    environment.put("HTTPS_PROXY", "http://ann:p%40ss+1@" + proxy.address());

    assertThat(run(1, "backup", "list", "s3://docs/shop")).contains("repository");

    assertThat(proxy.lines).contains("CONNECT " + host + " HTTP/1.1",
        "Proxy-Authorization: Basic " + Base64.getEncoder().encodeToString("ann:p@ss+1".getBytes(UTF_8)));
    assertThat(requests).isNotEmpty().noneMatch(request -> request.contains("Basic"));
  }

  @Test
  void anExemptHostIsReachedDirectly() throws Exception {
    environment.putAll(Map.of("HTTPS_PROXY", "http://ann:swordfish@" + proxy.address(), "NO_PROXY", ".store.test"));

    run(0, "files", "ls", "s3://docs");

    assertThat(proxy.lines).isEmpty();
    assertThat(requests).containsExactly(host + "/docs");
  }

  @ParameterizedTest
  @CsvSource({"403, refuses the connection with status 403", "407, needs a valid user and password"})
  void aRefusalNamesTheProxyButNotItsPassword(int status, String reason) throws Exception {
    proxy.status = status;
    environment.put("HTTPS_PROXY", "http://ann:swordfish@" + proxy.address());

    assertThat(run(1, "files", "mb", "s3://docs")).contains(proxy.address(), "HTTPS_PROXY", reason)
        .doesNotContain("swordfish", "may have been applied");
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String leaked = String.join("", exchange.getRequestHeaders().getOrDefault("Proxy-Authorization", List.of()));
      requests.add(exchange.getRequestHeaders().getFirst("Host") + exchange.getRequestURI().getRawPath() + leaked);
      exchange.getRequestBody().readAllBytes();
      boolean readsObject = exchange.getRequestHeaders().containsKey("Range");
      String body = readsObject ? "<Error><Code>NoSuchKey</Code></Error>" : "<ListBucketResult/>";
      exchange.sendResponseHeaders(readsObject ? 404 : 200, body.length());
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }

  /** Checks the exit status, and returns all output. */
  private String run(int status, String... arguments) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-Djdk.net.hosts.file=hosts", "-cp", System.getProperty("java.class.path"),
        Main.class.getName());
    builder.command().addAll(List.of(arguments));
    builder.environment().clear();
    builder.environment().putAll(environment);
    Process command = builder.directory(folder.toFile()).redirectErrorStream(true).start();
    String output = new String(command.getInputStream().readAllBytes(), UTF_8);
    assertThat(command.waitFor()).as(output).isEqualTo(status);
    return output;
  }

  private static String resource(String name) throws URISyntaxException {
    return Path.of(RemoteStoreTest.class.getResource("/tls/" + name).toURI()).toString();
  }
}
