package io.flotilla.scenarios;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.NodeProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The questions of a rolling restart, while a real node gets its signal. */
@Tag("slow")
@Tag("cluster")
class RolloutGuardTest {
  private static final int NO = 3;

  @TempDir
  private Path folder;
  private List<NodeProcess> nodes = List.of();

  @AfterEach
  void stop() {
    nodes.forEach(NodeProcess::close);
  }

  @Test
  void noNodeMayStopWhileAnotherOneIsStopping() throws Exception {
    nodes = Stream.of("n1", "n2", "n3").map(id -> new NodeProcess(folder, id, LocalCluster.freePorts(2))).toList();
    NodeProcess n1 = nodes.get(0);
    NodeProcess n2 = nodes.get(1);
    NodeProcess n3 = nodes.get(2);
    String config = NodeProcess.listed("initial-nodes", nodes);
    for (NodeProcess node : nodes) {
      node.start(node.id(), config);
    }
    nodes.forEach(NodeProcess::awaitReady);
    assertThat(ask(n2, "ok-to-stop", "n2", "--wait", "120").status()).isZero();

    try (Socket unfinished = connect(n3)) {
      unfinished.getOutputStream().write("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\n1".getBytes(US_ASCII));
      n3.awaitReady();
      var _ = CompletableFuture.runAsync(n3::stop);
      Await.until("n3 has closed its port", () -> refusesConnections(n3));
      Cli.Result answer = ask(n2, "ok-to-stop", "n2");
      assertThat(answer.status()).as("%s", answer).isEqualTo(NO);
      assertThat(answer.err()).contains("n2 must not stop while n3 is ");
    }
    n3.awaitExit();
    n3.start("n3", config);

    assertThat(ask(n2, "prepare-stop", "n2").status()).isZero();
    assertThat(n2.send("GET", "/readyz/traffic", "").body()).contains("the node is stopping");
    assertThat(n1.expect("POST", "/v1/nodes/n1/prepare-stop", "")).contains("\"okToStop\":false", "n1 must not stop while n2 is stopping.");
    assertThat(ask(n1, "is-removed").status()).isEqualTo(NO);
  }

  private Cli.Result ask(NodeProcess node, String... question) throws IOException, InterruptedException {
    return Cli.run(folder, Stream.of(List.of("nodes"), List.of(question), List.of("--endpoint", node.url()))
        .flatMap(List::stream).toArray(String[]::new));
  }

  private static Socket connect(NodeProcess node) throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), URI.create(node.url()).getPort());
  }

  private static boolean refusesConnections(NodeProcess node) {
    try {
      connect(node).close();
      return false;
    } catch (IOException _) {
      return true;
    }
  }
}
