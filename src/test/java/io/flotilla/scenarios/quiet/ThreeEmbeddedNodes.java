package io.flotilla.scenarios.quiet;

import com.typesafe.config.ConfigFactory;
import io.flotilla.embedded.FlotillaNode;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.LocalTokens;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** An application that starts, uses, restarts and stops three nodes in its working folder. It prints each refusal. */
final class ThreeEmbeddedNodes {
  static final int PORTS = 6;
  private static final Path INPUT = Path.of("input.txt").toAbsolutePath();
  private static final List<Integer> NUMBERS = List.of(1, 2, 3);

  private final int firstPort;
  private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<FlotillaNode> nodes = new ArrayList<>();

  private ThreeEmbeddedNodes(int firstPort) {
    this.firstPort = firstPort;
  }

  /** The argument is the first of {@link #PORTS} free ports. */
  public static void main(String[] arguments) throws IOException {
    Files.writeString(INPUT, "a word");
    ThreeEmbeddedNodes application = new ThreeEmbeddedNodes(Integer.parseInt(arguments[0]));
    try {
      application.run();
    } finally {
      application.stopAll();
    }
  }

  private void run() {
    NUMBERS.forEach(number -> nodes.add(start(number)));
    sendFirstRequests(nodes.getFirst());
    Await.until("the job has ended", this::hasNoActiveJob);
    awaitReady();
    nodes.removeFirst().close();
    nodes.addFirst(start(1));
    awaitReady();
    stopAll();
    NUMBERS.forEach(number -> nodes.add(start(number)));
    awaitReady();
  }

  /** The election timeouts are long, so that a busy machine causes no election during the first requests. */
  private FlotillaNode start(int number) {
    String founders = NUMBERS.stream().map(each -> "n" + each + "=" + address(each)).collect(Collectors.joining(","));
    return FlotillaNode.builder(ConfigFactory.parseString("""
        flotilla {
          node.id = n%d, persistence.directory = n%d, cluster.initial-nodes = "%s", remoting.port = %d
          http { enabled = on, port = %d, cached-prefixes = [cached/] }
          raft { max-state-size = 64 MiB, election-timeout-min = 3 s, election-timeout-max = 4 s }
          mapreduce.enabled = on
          insecure = on
        }
        %s, %s
        """.formatted(number, number, founders, port(number), port(number) + NUMBERS.size(), LocalCluster.PATIENT,
        QuietClusterTest.SLOW_RESTARTS))).start();
  }

  private int port(int number) {
    return firstPort + number - 1;
  }

  private String address(int number) {
    return "127.0.0.1:" + port(number);
  }

  private void sendFirstRequests(FlotillaNode node) {
    Await.until("the node is ready", () -> send(node, "GET", "/readyz", "").join().statusCode() == 200);
    List<CompletableFuture<HttpResponse<String>>> answers = List.of(
        send(node, "POST", "/v1/mapreduce/jobs", "{'job':'wordcount','input':['%s'],'output':'kv:words/'}".formatted(INPUT)),
        send(node, "GET", "/v1/backup", ""),
        send(node, "GET", "/v1/backup/state", ""),
        send(node, "PUT", "/v1/registers/first", "1"),
        send(node, "POST", "/v1/cache/holds/00000000-0000-0000-0000-000000000001?prefix=cached/", ""),
        send(node, "PUT", "/v1/tables/first", "{'families':{'f':{}}}"),
        send(node, "PUT", "/v1/kv/first", "1"));
    answers.stream().map(CompletableFuture::join).filter(ThreeEmbeddedNodes::isRefusal)
        .forEach(answer -> IO.println(answer + " " + answer.body()));
  }

  /** A timeout only shows that the machine is slow. */
  private static boolean isRefusal(HttpResponse<String> answer) {
    return answer.statusCode() >= 300 && answer.statusCode() != 504;
  }

  private CompletableFuture<HttpResponse<String>> send(FlotillaNode node, String method, String path, String json) {
    HttpRequest request = LocalTokens.request(URI.create(node.httpUrl().orElseThrow() + path), Path.of(node.id()))
        .header("Content-Type", "application/json")
        .method(method, HttpRequest.BodyPublishers.ofString(json.replace('\'', '"'))).build();
    return http.sendAsync(request, HttpResponse.BodyHandlers.ofString());
  }

  private boolean hasNoActiveJob() {
    HttpResponse<String> jobs = send(nodes.getFirst(), "GET", "/v1/mapreduce/jobs", "").join();
    return jobs.statusCode() == 200 && !jobs.body().matches("(?s).*\"state\":\"(planning|running)\".*");
  }

  private void awaitReady() {
    nodes.forEach(node -> node.awaitReady(Await.LIMIT));
  }

  private void stopAll() {
    nodes.forEach(FlotillaNode::close);
    nodes.clear();
  }
}
