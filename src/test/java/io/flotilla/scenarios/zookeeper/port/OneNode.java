package io.flotilla.scenarios.zookeeper.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.zookeeper.ZooKeeperCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A cluster of one node with 256 MiB, and the raw clients that a test has connected to it. */
final class OneNode implements AutoCloseable {
  static final String ID = "n1";

  private final ZooKeeperCluster cluster;
  private final List<RawClient> clients = new ArrayList<>();

  /** A step of a test that makes the node close a connection. */
  @FunctionalInterface
  interface Step {
    void run() throws Exception;
  }

  OneNode(Path folder, String... settings) {
    cluster = ZooKeeperCluster.start(folder.resolve("data"), 1, settings);
  }

  ZooKeeperCluster cluster() {
    return cluster;
  }

  int port() {
    return cluster.port(ID);
  }

  RawClient socket() throws IOException {
    clients.add(new RawClient(port()));
    return clients.getLast();
  }

  RawClient session() throws IOException {
    clients.add(RawClient.withSession(port()));
    return clients.getLast();
  }

  String ask(String word) throws IOException {
    try (RawClient client = new RawClient(port())) {
      return client.ask(word);
    }
  }

  /** The name is without {@code flotilla_zookeeper_}. */
  long metric(String name) {
    String start = "flotilla_zookeeper_" + name + " ";
    return Await.value(start, () -> {
      assertThat(cluster.nodes().aliveIds()).withFailMessage("the node has ended: %s", log()).contains(ID);
      return cluster.nodes().get(ID, "/metrics").body().lines().filter(line -> line.startsWith(start))
          .map(line -> (long) Double.parseDouble(line.substring(start.length()))).findFirst();
    });
  }

  long closedFor(String reason) {
    return metric("connections_closed_total{reason=\"%s\"}".formatted(reason));
  }

  /** Runs the step, and waits until the node has counted a closed connection with this reason. */
  void expectClose(String reason, Step step) throws Exception {
    long before = closedFor(reason);
    step.run();
    Await.until("a connection is closed as " + reason, () -> closedFor(reason) > before);
  }

  void awaitMetric(String name, long value) {
    Await.until("%s is %d".formatted(name, value), () -> metric(name) == value);
  }

  String log() throws IOException {
    return Files.readString(cluster.nodes().folder().resolve("logs/n1.log"));
  }

  /** Waits until the node has logged a refusal with all these texts. */
  void awaitRefusal(String... texts) {
    Await.until("a refusal with " + List.of(texts), () -> log().lines()
        .anyMatch(line -> line.contains("refused: port=zookeeper") && Stream.of(texts).allMatch(line::contains)));
  }

  /** Closes the clients, and waits until the node has given back all their memory. */
  void disconnect() throws IOException {
    for (RawClient client : clients) {
      client.close();
    }
    clients.clear();
    List.of("connections", "watches", "request_bytes_in_flight", "buffer_bytes").forEach(name -> awaitMetric(name, 0));
  }

  @Override
  public void close() {
    cluster.close();
  }
}
