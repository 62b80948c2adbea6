package io.flotilla.scenarios.clients;

import io.flotilla.client.Flotilla;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Three nodes. The keys before {@code k/m} are in the group g1, and the others in g2. */
record TwoGroups(LocalCluster nodes) implements AutoCloseable {
  static TwoGroups start(Path folder, String... settings) {
    return new TwoGroups(LocalCluster.start(folder.resolve("cluster"), 3,
        Stream.concat(Stream.of("flotilla.cluster.balance=off", LocalCluster.PATIENT), Stream.of(settings)).toArray(String[]::new)));
  }

  /** Apart from {@link #start}, so that the test closes the nodes even if this fails. */
  void divide() throws IOException {
    Await.until("the cluster has its level",
        () -> nodes.expect(200, "GET", "/v1/cluster/upgrade", "").path("finished").asBoolean());
    nodes.expect(201, "POST", "/v1/groups", "{'id':'g2'}");
    split("k/m");
    move("k/m", "g2");
  }

  void split(String at) throws IOException {
    nodes.complete("n1", "POST", shardOf(at) + "/split", "{'at':'" + at + "'}");
  }

  void move(String key, String group) throws IOException {
    nodes.complete("n1", "POST", shardOf(key) + "/move", "{'group':'" + group + "'}");
  }

  private String shardOf(String key) throws IOException {
    return "/v1/shards/" + nodes.expect(200, "GET", "/v1/shards?key=" + key, "").at("/shards/0/id").asString();
  }

  /** Waits until so many leases are in the queue of the lock. */
  void awaitQueue(String lock, int length) {
    Await.until("%d wait for %s".formatted(length, lock),
        () -> nodes.expect(200, "GET", "/v1/locks/" + lock, "").path("queue").size() == length);
  }

  List<String> urls() {
    return nodes.urls().stream().map(URI::toString).toList();
  }

  Flotilla connect() {
    return Flotilla.at(urls()).connect();
  }

  @Override
  public void close() {
    nodes.close();
  }
}
