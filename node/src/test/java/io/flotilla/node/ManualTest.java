package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.typesafe.config.ConfigFactory;
import io.flotilla.http.ApiContract;
import io.flotilla.http.Route;
import io.flotilla.persistence.DataDirectory;
import io.flotilla.port.loop.EventLoops;
import io.flotilla.testing.Authority;
import io.flotilla.tls.TlsSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** Compares the routes and metrics of a running node with the manual, the OpenAPI description and the dashboard. */
@Tag("slow")
@Tag("tools")
class ManualTest {
  private static final Pattern METRIC_ROW = Pattern.compile("(?m)^\\| `(flotilla_\\w+)` \\| (\\w+) \\| ([^|]*)\\|");
  private static final Pattern METRIC_TYPE = Pattern.compile("(?m)^# TYPE (flotilla_\\w+)(?<!_max) (\\w+)$");
  private static final Pattern LABEL = Pattern.compile("[{,](\\w+)=\"");
  private static final Pattern QUERIED = Pattern.compile("\\b((?:flotilla|jvm|process|system)_\\w+)");
  private static final Duration LIMIT = Duration.ofMinutes(3);

  @TempDir
  private Path folder;
  private final HttpClient http = HttpClient.newHttpClient();
  private final ActorTestKit testKit = ActorTestKit.create(ConfigFactory.parseString("pekko.actor.provider = local"));
  private String url;
  private Path tokenFile;

  @AfterEach
  void stop() {
    http.close();
    testKit.shutdownTestKit();
  }

  @Test
  void everyRouteIsDescribedWithItsPermissionAndEveryMetricWithItsLabels() throws Exception {
    NodeSettings settings = settings();
    url = settings.httpUrl();
    tokenFile = settings.folder().resolve(LocalToken.FILE);
    try (DataDirectory data = DataDirectory.open(settings.folder(), "n1")) {
      EventLoops loops = new EventLoops("flotilla-loop", 1);
      ActorSystem<NodeGuardian.Command> node = NodeGuardian.start(settings, data, loops, new CompletableFuture<>());
      try {
        TestProbe<List<Route>> routes = testKit.createTestProbe();
        node.tell(new NodeGuardian.GetRoutes(routes.ref()));
        List<String> served = routes.receiveMessage(LIMIT).stream().map(ApiContract::lineOf).toList();
        assertThat(ApiContract.operations()).as("the OpenAPI description").containsExactlyInAnyOrderElementsOf(served);
        compareMetrics();
        findQueriedMetrics();
      } finally {
        node.terminate();
        node.getWhenTerminated().thenCompose(_ -> loops.close()).toCompletableFuture().join();
      }
    }
  }

  /** Some metrics exist only with TLS, or after a move, a quota, a check or a job with a failed task. */
  private void compareMetrics() throws IOException {
    List<String> documented = rowsOf("metrics.md", METRIC_ROW)
        .map(row -> "%s %s %s".formatted(row.group(1), row.group(2), namesIn(row.group(3), Pattern.compile("`(\\w+)`")))).toList();
    Path text = Files.writeString(folder.resolve("text"), "some words\n");
    Path tooDeep = Files.writeString(folder.resolve("too-deep"), "a".repeat(200_000) + "\n"); // The pattern overflows the stack.
    expect("GET", "/readyz", "");
    expect("POST", "/v1/shards/s1/move", "{'group':'g2'}");
    expect("PUT", "/v1/quotas/a", "{'keys':1}");
    for (Path input : List.of(text, tooDeep)) {
      expect("POST", "/v1/mapreduce/jobs",
          "{'job':'grep','params':{'pattern':'(a|b)*o'},'input':['%s'],'output':'%<s.out'}".formatted(input));
    }
    await(() -> {
      String metrics = send("GET", "/metrics", "").body();
      return assertThat(documented).containsExactlyInAnyOrderElementsOf(METRIC_TYPE.matcher(metrics).results()
          .map(type -> "%s %s %s".formatted(type.group(1), type.group(2), labelsOf(type.group(1), metrics))).toList());
    });
  }

  private void findQueriedMetrics() throws IOException {
    Path deploy = Path.of("..", "deploy");
    List<String> queries = new ObjectMapper().readTree(deploy.resolve("dashboard.json").toFile()).findValuesAsString("expr");
    SortedSet<String> queried = namesIn(queries + Files.readString(deploy.resolve("alerts.yml")), QUERIED);
    assertThat(queried).contains("flotilla_raft_leader", "flotilla_tls_certificate_expiry_seconds", "jvm_gc_pause_seconds_max");
    System.gc(); // The metrics of pauses appear after the first one.
    await(() -> assertThat(namesIn(send("GET", "/metrics", "").body(), Pattern.compile("(?m)^(\\w+)"))).containsAll(queried));
  }

  private static SortedSet<String> labelsOf(String metric, String metrics) {
    return namesIn(metrics.lines().filter(line -> line.matches(metric + "(_count)?[{ ].*")).findFirst().orElse(""), LABEL);
  }

  private static SortedSet<String> namesIn(String text, Pattern name) {
    return name.matcher(text).results().map(found -> found.group(1)).collect(Collectors.toCollection(TreeSet::new));
  }

  private static Stream<MatchResult> rowsOf(String page, Pattern row) throws IOException {
    return row.matcher(Files.readString(Path.of("..", "docs", page))).results();
  }

  private NodeSettings settings() throws IOException, InterruptedException {
    Authority authority = Authority.create(folder);
    TlsSettings tls = authority.issue("node", "flotilla");
    try (ServerSocket one = freePort(); ServerSocket other = freePort(); ServerSocket third = freePort();
        ServerSocket fourth = freePort(); ServerSocket fifth = freePort()) {
      return NodeSettings.from(ConfigFactory.parseString("""
          flotilla {
            node.id = n1
            persistence.directory = "%s"
            http.port = %d
            remoting { port = %3$d, tls { certificate = "%4$s", key = "%5$s", ca = "%6$s" } }
            cluster { initial-nodes = [{ id = n1, host = 127.0.0.1, port = %3$d }], groups = 2, balance = off }
            cluster.check-interval = 5 s
            zookeeper.port = %7$d
            etcd.port = %9$d
            files { enabled = on, s3.port = %8$d }
          }
          """.formatted(folder.resolve("data"), one.getLocalPort(), other.getLocalPort(), tls.certificate(), tls.key(),
          authority.certificate(), third.getLocalPort(), fourth.getLocalPort(), fifth.getLocalPort())));
    }
  }

  private static ServerSocket freePort() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  /** Repeats a request until it succeeds. A repeated job gets 409, because the output exists. */
  private void expect(String method, String path, String body) {
    await(() -> {
      HttpResponse<String> answer = send(method, path, body);
      return assertThat(answer.statusCode()).as(answer.body()).isIn(200, 202, 409);
    });
  }

  private void await(Supplier<?> assertion) {
    testKit.createTestProbe().awaitAssert(LIMIT, Duration.ofMillis(200), assertion::get);
  }

  private HttpResponse<String> send(String method, String path, String body) {
    String json = body.replace('\'', '"');
    HttpRequest request = HttpRequest.newBuilder(URI.create(url + path)).header("Content-Type", "application/json")
        .header("Authorization", "Bearer " + assertDoesNotThrow(() -> Files.readString(tokenFile)).strip())
        .method(method, HttpRequest.BodyPublishers.ofString(json)).build();
    return ApiContract.checked(http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join(), json);
  }
}
