package io.flotilla.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests the command with a small server that keeps values in a map and refuses every tenth write. */
class BenchCommandTest {
  private final Map<String, byte[]> values = new ConcurrentHashMap<>();
  private final AtomicInteger writes = new AtomicInteger();
  private final StringWriter out = new StringWriter();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext("/v1/", exchange -> {
      try (exchange) {
        byte[] body = exchange.getRequestBody().readAllBytes();
        String key = exchange.getRequestURI().getPath();
        if (exchange.getRequestMethod().equals("GET")) {
          byte[] value = values.get(key);
          exchange.sendResponseHeaders(value == null ? 404 : 200, value == null ? -1 : value.length);
          if (value != null) {
            exchange.getResponseBody().write(value);
          }
        } else if (writes.incrementAndGet() % 10 == 0) {
          exchange.sendResponseHeaders(503, -1);
        } else {
          values.put(key, body);
          exchange.sendResponseHeaders(200, -1);
        }
      }
    });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
    threads.close();
  }

  private int run(String... arguments) {
    return new CommandLine(new BenchCommand()).setOut(new PrintWriter(out, true)).setErr(new PrintWriter(out, true))
        .execute(arguments);
  }

  /** Doubles the duration until a run has enough operations for this exit status and this condition. A slow machine needs longer. */
  private void measureUntil(int status, BooleanSupplier isEnough, String... options) {
    for (int millis = 100; millis < 60_000; millis *= 2) {
      out.getBuffer().setLength(0);
      Stream<String> common = Stream.of("--endpoint", url(), "--warmup", "0ms", "--duration", millis + "ms", "--json");
      if (run(Stream.concat(common, Stream.of(options)).toArray(String[]::new)) == status && isEnough.getAsBoolean()) {
        return;
      }
    }
    fail("no run had the status %d and enough operations. The last one printed: %s", status, out);
  }

  private String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  @Test
  void countsSuccessesAndErrorsByKind() throws IOException {
    measureUntil(0, () -> values.size() == 10 && out.toString().contains("\"503\""),
        "--connections", "4", "--keys", "10", "--value-size", "100");
    JsonNode line = new ObjectMapper().readTree(out.toString());
    assertThat(line.path("operations").asLong()).isPositive();
    assertThat(line.path("errors").path("503").asLong()).isPositive();
    assertThat(line.path("p50Micros").asLong()).isLessThanOrEqualTo(line.path("maxMicros").asLong());
    assertThat(values).hasSize(10).allSatisfy((_, value) -> assertThat(value).hasSize(100));
  }

  @Test
  void measuresEachCombinationAndFillsTheKeysBeforeReads() throws IOException {
    measureUntil(0, () -> true, "--connections", "1,8", "--read-share", "0,1", "--keys", "9", "--rate", "200");
    assertThat(out.toString().lines()).hasSize(4).allSatisfy(line -> assertThat(line).contains("\"loop\":\"open\""));
    JsonNode reads = new ObjectMapper().readTree(out.toString().lines().toList().getLast());
    assertThat(reads.path("connections").asInt()).isEqualTo(8);
    assertThat(reads.path("readShare").asDouble()).isEqualTo(1);
    assertThat(reads.path("operations").asLong()).isPositive();
  }

  @Test
  void addsGoToKeysOfTheirOwn() {
    measureUntil(0, () -> true, "--write", "add", "--keys", "1");

    assertThat(values).containsOnlyKeys("/v1/kv/bench-n000000000/add");
    assertThat(out.toString()).contains("\"write\":\"add\"");
    assertThat(run("--write", "add", "--api", "etcd")).isEqualTo(2);
  }

  @Test
  void registersTakeThePlaceOfKeys() {
    measureUntil(0, () -> true, "--registers", "--keys", "1", "--read-share", "1");

    assertThat(values).containsOnlyKeys("/v1/registers/bench-000000000");
    assertThat(run("--endpoint", url(), "--registers", "--write", "add")).isEqualTo(2);
    assertThat(out.toString()).contains("--registers cannot be combined with --write");
  }

  @Test
  void failoverDoesNotCountItsWarmUp() {
    for (int millis = 100; values.isEmpty() && millis < 60_000; millis *= 2) {
      out.getBuffer().setLength(0);
      run("failover", "--endpoint", url(), "--registers", "--warmup", millis + "ms", "--duration", "0ms", "--json");
    }

    assertThat(values.keySet()).isNotEmpty().allMatch(path -> path.startsWith("/v1/registers/failover-"));
    assertThat(out.toString()).containsSubsequence("Kill a node now", "\"successes\":0,");
  }

  @Test
  void printsItsResultsWhenItIsInterrupted() throws IOException, InterruptedException {
    Thread bench = Thread.ofPlatform().start(() -> run("--endpoint", url(), "--warmup", "0ms", "--duration", "3600s", "--json"));
    while (bench.isAlive() && (writes.get() == 0 || bench.getState() != Thread.State.TIMED_WAITING)) {
      Thread.onSpinWait();
    }
    bench.interrupt();
    bench.join();
    assertThat(out.toString()).contains("Interrupted");
    JsonNode line = new ObjectMapper().readTree(out.toString().lines().findFirst().orElseThrow());
    assertThat(line.path("seconds").asDouble()).isPositive().isLessThan(3600);
  }

  @Test
  void failsWhenNothingSucceeds() {
    server.stop(0);
    measureUntil(1, () -> out.toString().contains("connection refused"));
    assertThat(out.toString()).contains("connection refused");
  }

  @Test
  void reportsAnInvalidOptionWithTheRule() {
    assertThat(run("--read-share", "1.5")).isEqualTo(2);
    assertThat(out.toString()).contains("--read-share = 1.5: must be from 0 to 1");
  }

  @Test
  void failoverRefusesANegativeSizeToo() {
    assertThat(run("failover", "--endpoint", url(), "--value-size", "-1")).isEqualTo(2);
    assertThat(out.toString()).contains("--value-size = -1: must not be negative");
  }

  @Test
  void failoverWritesAtLeastOnce() throws IOException {
    run("failover", "--endpoint", url(), "--duration", "1ms", "--json");
    JsonNode result = new ObjectMapper().readTree(out.toString());
    assertThat(result.path("successes").asLong() + result.path("abandoned").asLong()).isPositive();
  }

  @ParameterizedTest
  @ValueSource(strings = {"nonsense", "ftp://127.0.0.1:8080", "http://", "http://h:8080/v1", "http://h?x=1", "http://h:port", "http://h",
      "http://h:0", ""})
  void refusesAnInvalidEndpoint(String url) {
    assertThat(run("--endpoint", url)).isEqualTo(2);
    assertThat(out.toString()).contains("'" + url + "'", "such as http://127.0.0.1:8080");
    assertThat(run("failover", "--endpoint", url)).isEqualTo(2);
  }
}
