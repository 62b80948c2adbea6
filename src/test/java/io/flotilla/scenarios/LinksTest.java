package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each node's link port is behind a proxy, which stands for a firewall. Remoting is not. */
@Tag("slow")
@Tag("cluster")
class LinksTest {
  private static final int NODES = 3;
  private static final int PORTS_OF_NODE = 4;
  private static final String OVER_REMOTING = "have no link, and talk over remoting";

  @TempDir
  private Path folder;
  private final int firstPort = LocalCluster.freePorts(NODES * PORTS_OF_NODE);
  private final List<NodeProcess> nodes = new ArrayList<>();
  private final List<LinkProxy> proxies = new ArrayList<>();
  private final AtomicLong acknowledged = new AtomicLong();
  private volatile boolean isDone;

  @AfterEach
  void stop() throws IOException {
    isDone = true;
    nodes.forEach(NodeProcess::close);
    for (LinkProxy proxy : proxies) {
      proxy.close();
    }
  }

  @Test
  void withTheLinksBlockedTheClusterGoesOnOverRemotingAndSaysSo() throws IOException, InterruptedException {
    startNodes();
    CompletableFuture<Void> load = CompletableFuture.runAsync(this::writeUntilDone, Thread::startVirtualThread);
    awaitStatusAndWrites(OVER_REMOTING);
    assertThat(nodes.getFirst().send("GET", "/metrics", "").body()).containsPattern("flotilla_node_link_missing\\S+ 1.0");

    for (int i = 0; i < NODES; i++) {
      proxies.add(new LinkProxy(linkPortOf(i), linkPortOf(i) + 1));
    }
    awaitStatusAndWrites("The nodes talk over links.");
    long carriedBytes = carriedBytes();
    Await.until("the links carry the writes", () -> carriedBytes() > carriedBytes + 10_000);
    Await.until("a follower has answered a write", this::hasFollowerAnswered);

    proxies.forEach(LinkProxy::silence);
    awaitStatusAndWrites(OVER_REMOTING);

    isDone = true;
    load.join();
    for (NodeProcess node : nodes) {
      assertThat(node.expect("GET", "/v1/kv/count", "")).isEqualTo(Long.toString(acknowledged.get()));
    }
  }

  /** With the long silence timeout, a silent link is not replaced during the test. */
  private void startNodes() throws IOException {
    IntStream.range(0, NODES).forEach(i -> nodes.add(new NodeProcess(folder, "n" + (i + 1), firstPort + PORTS_OF_NODE * i)));
    for (int i = 0; i < NODES; i++) {
      nodes.get(i).start(nodes.get(i).id(), NodeProcess.listed("initial-nodes", nodes) + """
          flotilla.remoting.silence-timeout = 10 m
          flotilla.links { port = %d, bind-port = %d }
          """.formatted(linkPortOf(i), linkPortOf(i) + 1));
    }
    nodes.forEach(NodeProcess::awaitReady);
  }

  private int linkPortOf(int node) {
    return firstPort + PORTS_OF_NODE * node + 2;
  }

  private boolean hasFollowerAnswered() {
    return nodes.stream().flatMap(node -> node.expect("GET", "/metrics", "").lines())
        .anyMatch(line -> line.matches("flotilla_raft_writes_total.answered_by=\"follower\". [1-9].*"));
  }

  private long carriedBytes() {
    return proxies.stream().mapToLong(LinkProxy::carriedBytes).sum();
  }

  private void writeUntilDone() {
    for (long count = 1; !isDone; count++) {
      nodes.get((int) (count % NODES)).expect("PUT", "/v1/kv/count", Long.toString(count));
      acknowledged.set(count);
    }
  }

  private void awaitStatusAndWrites(String line) {
    Cli.until(result -> result.out().contains(line), folder, "status", "--endpoint", nodes.getFirst().url());
    long before = acknowledged.get();
    Await.until("all nodes take writes", () -> acknowledged.get() > before + 10 * NODES);
  }
}
