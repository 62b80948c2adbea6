package io.flotilla.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.node.ListeningPorts;
import io.flotilla.node.LocalToken;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Support for tests with embedded nodes. */
final class Nodes {
  static final Duration LIMIT = Duration.ofMinutes(2);

  /** Below the ports that the system gives to outgoing connections. */
  private static final AtomicInteger NEXT_PORT = new AtomicInteger(ThreadLocalRandom.current().nextInt(12_000, 19_000));

  private Nodes() {}

  static int freePort() {
    return IntStream.generate(NEXT_PORT::getAndIncrement).filter(port -> ListeningPorts.isFree("127.0.0.1", port)).findFirst().orElseThrow();
  }

  /** {@code more} has keys below {@code flotilla}. */
  static Config config(Path folder, int port, String more) {
    return ConfigFactory.parseString("flotilla { %s }".formatted(more)).withFallback(ConfigFactory.parseMap(Map.of(
        "flotilla.persistence.directory", folder.toString(), "flotilla.remoting.port", port,
        "flotilla.raft.max-state-size", "64 MiB", "flotilla.kv.request-timeout", "60 s")));
  }

  static FlotillaNode withCounter(Config config) {
    return FlotillaNode.builder(config).machine("counter", Counter::new).startTimeout(LIMIT).start();
  }

  static long count(FlotillaNode node) {
    return Counter.countIn(node.group("counter").withTimeout(LIMIT).query(Counter.READ).join());
  }

  static HttpResponse<String> send(FlotillaNode node, String method, String path) throws Exception {
    return send(node, method, path, "");
  }

  static HttpResponse<String> send(FlotillaNode node, String method, String path, String json) throws Exception {
    return send(requestTo(node, path), method, json);
  }

  /** With the local token in the node's data folder. */
  static HttpResponse<String> sendAsAdmin(FlotillaNode node, Path data, String method, String path, String json) throws Exception {
    String token = Files.readString(data.resolve(LocalToken.FILE)).strip();
    return send(requestTo(node, path).header("Authorization", "Bearer " + token), method, json);
  }

  private static HttpRequest.Builder requestTo(FlotillaNode node, String path) {
    return HttpRequest.newBuilder(URI.create(node.httpUrl().orElseThrow() + path));
  }

  private static HttpResponse<String> send(HttpRequest.Builder request, String method, String json) throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(request.header("Content-Type", "application/json")
          .method(method, HttpRequest.BodyPublishers.ofString(json)).build(), HttpResponse.BodyHandlers.ofString());
    }
  }

  /** Waits until the value is the expected one. */
  static <T> void await(Callable<T> value, T expected) throws Exception {
    long startNanos = System.nanoTime();
    T last = value.call();
    while (!last.equals(expected) && System.nanoTime() - startNanos < LIMIT.toNanos()) {
      Thread.sleep(50);
      last = value.call();
    }
    assertThat(last).isEqualTo(expected);
  }
}
