package io.flotilla.scenarios.clients;

import static io.flotilla.scenarios.clients.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.flotilla.client.Entry;
import io.flotilla.client.Family;
import io.flotilla.client.Flotilla;
import io.flotilla.client.FlotillaBuilder;
import io.flotilla.client.Lock;
import io.flotilla.client.NotAppliedException.Reason;
import io.flotilla.client.OutcomeUnknownException;
import io.flotilla.scenarios.Browser;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.NodeProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with TLS and access control behind two proxies: that of {@code deploy/nginx.conf}, and one that rewrites paths. */
@Tag("slow")
@Tag("clients")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ProxyTest {
  private static final Duration TTL = Duration.ofMinutes(10);
  /** Too large for a pipeline, so its key is in the path. */
  private static final byte[] LARGE = new byte[200_000];
  private static final String REWRITTEN = "a proxy has changed the path";

  private Path folder;
  private int nodePort;
  private String token;
  @AutoClose
  private NodeProcess node;
  @AutoClose
  private Nginx sample;
  @AutoClose
  private Nginx rewriting;
  @AutoClose
  private Flotilla direct;

  @BeforeAll
  void start(@TempDir Path temporary) throws IOException, InterruptedException {
    folder = temporary;
    Nginx.assumeInstalled(folder);
    Cli.Result made = Cli.run(new ProcessBuilder("sh", "-ec", """
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -pkeyopt ec_param_enc:named_curve -nodes -days 365 \
          -subj /CN=node -keyout proxy.key -out proxy.pem -addext subjectAltName=IP:127.0.0.1,DNS:store.example.com,DNS:node.test
        cp proxy.pem ca.pem
        """).directory(folder.toFile()));
    assertThat(made.status()).as(made.err()).isZero();
    nodePort = LocalCluster.freePorts(2);
    node = new NodeProcess(folder, "n1", nodePort);
    node.start("data", NodeProcess.listed("initial-nodes", List.of(node)) + NodeProcess.certificateIn(folder) + LocalCluster.PATIENT + """

        flotilla { access = on, http.tls { certificate = "%s", key = "%s" } }
        """.formatted(folder.resolve("proxy.pem"), folder.resolve("proxy.key")));
    Await.until("the node has its level", () -> {
      token = Files.readString(folder.resolve("data/access-token")).strip();
      try (Flotilla store = withTls(nodePort).connect()) {
        store.table("web").create(Family.named("f"));
        return store.registers().get("any").isEmpty();
      }
    });
    direct = withTls(nodePort).connect();
    sample = new Nginx(folder, sampleFor(nodePort));
    rewriting = new Nginx(folder, """
        server {
          listen 80;
          client_max_body_size 500k;
          location / { proxy_pass https://127.0.0.1:%d/; proxy_ssl_protocols TLSv1.3; }
          location /v1/kv/hidden { return 404; }
          location /v1/kv/lost { return 502; }
        }""".formatted(nodePort));
  }

  @ParameterizedTest
  @ValueSource(strings = {"good//b", "good/../c", "/good/./", "..", "good +%2F?#;[é]\\"})
  void theSampleKeepsEachName(String name) {
    try (Flotilla store = withTls(sample.port).connect(); Lock _ = store.lock(name, TTL)) {
      store.put(name, LARGE);
      store.registers().put(name, "1");
      store.table("web").set(name, "f:c", "1");

      assertThat(direct.get(name)).isPresent();
      assertThat(direct.registers().get(name)).isPresent();
      assertThat(direct.table("web").read(name)).isPresent();
      assertThat(direct.holders(name)).hasSize(1);
    }
  }

  @Test
  void theSamplePassesTheLargestKeyAndValueAndTheirEvent() {
    String key = "é".repeat(2048);
    CompletableFuture<byte[]> watched = new CompletableFuture<>();
    try (Flotilla store = withTls(sample.port).connect()) {
      store.watch(key, event -> watched.complete(event.changes().getFirst().value()));
      store.transact(tx -> tx.put(key, new byte[1 << 20]));

      assertThat(watched.join()).hasSize(1 << 20);
      assertThat(store.put(key, LARGE).version()).isEqualTo(2);
    }
  }

  @Test
  void theSampleDoesNotRepeatAWriteWhoseNodeHangsUp() throws IOException {
    AtomicInteger copies = new AtomicInteger();
    HttpServer dying = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
      copies.incrementAndGet();
      exchange.close();
    });
    dying.start();
    try (Nginx proxy = new Nginx(folder, sampleFor(dying.getAddress().getPort()).replace("https://", "http://"));
        Flotilla store = withTls(proxy.port).build()) {
      assertThatThrownBy(() -> store.registers().delete("r")).isInstanceOf(OutcomeUnknownException.class)
          .hasMessageContaining("status 502");
      assertThat(copies).hasValue(1);
    } finally {
      dying.stop(0);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"bad//b", "bad/c/../b", "/bad/b"})
  void aRewrittenNameIsRefused(String name) {
    try (Flotilla store = Flotilla.at(rewritingUrl()).token(token).connect()) {
      assertRefused(Reason.INVALID, () -> store.holders(name)).hasMessageContaining(REWRITTEN);
      assertRefused(Reason.INVALID, () -> store.registers().put(name, "1")).hasMessageContaining(REWRITTEN);
      // On a slow machine, a second copy leaves the outcome of these unknown.
      assertThatThrownBy(() -> store.put(name, LARGE)).hasMessageContaining(REWRITTEN);
      assertThatThrownBy(() -> store.lock(name, TTL)).hasMessageContaining(REWRITTEN);
      assertThatThrownBy(() -> store.table("web").set(name, "f:c", "1")).hasMessageContaining(REWRITTEN);
    }
    assertThat(direct.get("bad/b")).isEmpty();
  }

  @Test
  void aNameThatIsOnlyEncodedDifferentlyPassesWithinTheProxysSizeLimit() {
    try (Flotilla store = Flotilla.at(rewritingUrl()).token(token).connect()) {
      store.put("other/a.b +%?é", LARGE);
      assertThatThrownBy(() -> store.put("other/large", new byte[600_000])).hasMessageContaining("too large for a proxy");
    }
    assertThat(direct.scan("other/")).extracting(Entry::key).containsExactly("other/a.b +%?é");
  }

  @Test
  void theCommandLineWritesTheSameKeyOrNone() throws Exception {
    assertThat(command("kv put cli//a 1", rewritingUrl()).err()).contains(REWRITTEN);
    assertThat(command("kv put 'cli//é +' 1", "https://127.0.0.1:" + sample.port).status()).isZero();
    assertThat(direct.scan("cli/")).extracting(Entry::key).containsExactly("cli//é +");
  }

  @Test
  void theCommandLineChecksTheNameOfTheHost() throws Exception {
    assertThat(command("kv put name/right 1", "https://node.test:" + nodePort).status()).isZero();
    assertThat(command("kv put name/other 1", "https://other.test:" + nodePort).err()).contains("no secure connection");
    assertThat(direct.scan("name/")).extracting(Entry::key).containsExactly("name/right");
  }

  @Test
  void theConsoleWritesTheSameKeyOrNoneAndKnowsAProxysPages() {
    try (Browser browser = new Browser()) {
      browser.driver.get(rewritingUrl());
      assertThat(putInConsole(browser, "console//a")).contains(REWRITTEN);
      assertThat(putInConsole(browser, "hidden")).contains("status 404", "proxy");
      assertThat(putInConsole(browser, "lost")).contains("status 502", "The outcome is unknown");

      browser.driver.executeCdpCommand("Security.setIgnoreCertificateErrors", Map.of("ignore", true));
      browser.driver.get("https://127.0.0.1:" + sample.port);
      assertThat(putInConsole(browser, "console//é +")).isEqualTo("no error");
    }
    assertThat(direct.scan("console/")).extracting(Entry::key).containsExactly("console//é +");
  }

  private String putInConsole(Browser browser, String key) {
    return (String) browser.driver.executeScript("""
        const [key, token] = arguments;
        const options = { method: 'PUT', body: '1', headers: { Authorization: `Bearer ${token}` } };
        return import('/console/api.js')
          .then(api => api.request(`kv/${encodeURIComponent(key)}?lease=keep`, options).catch(api.unlessMissing))
          .then(() => 'no error', error => error.message);""", key, token);
  }

  /** For the command, the hosts {@code node.test} and {@code other.test} have the node's address. */
  private Cli.Result command(String arguments, String url) throws IOException, InterruptedException {
    Files.writeString(folder.resolve("hosts"), "127.0.0.1 node.test other.test\n");
    return Cli.script(folder, """
        export JDK_JAVA_OPTIONS=-Djdk.net.hosts.file=hosts
        ./flotilla %s --endpoint %s --cacert ca.pem --token-file data/access-token --timeout 60""".formatted(arguments, url));
  }

  private String sampleFor(int upstreamPort) throws IOException {
    return Files.readString(Path.of("deploy/nginx.conf")).replace("/etc/nginx/flotilla", folder.toString())
        .replaceAll("server \\S+:\\d+;", "server 127.0.0.1:" + upstreamPort + ";");
  }

  private String rewritingUrl() {
    return "http://127.0.0.1:" + rewriting.port;
  }

  private FlotillaBuilder withTls(int port) {
    return Flotilla.at("https://127.0.0.1:" + port).trust(folder.resolve("ca.pem")).token(token);
  }
}
