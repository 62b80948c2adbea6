package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.ConfigFactory;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.client.KvClients;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.NodeProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.IOUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes behind bad links, among idle strangers, and at addresses other than 127.0.0.1. */
@Tag("slow")
@Tag("cluster")
class NetworksTest {
  private static final int FLOOD = 1_100;

  @TempDir
  private Path folder;
  private final int port = LocalCluster.freePorts(6);

  @Test
  void idleConnectionsAreClosedAndCostNoClientItsWrites() throws IOException, InterruptedException {
    List<Socket> idle = new ArrayList<>();
    try (NodeProcess node = new NodeProcess(folder, "n1", port)) {
      node.startAfter("ulimit -n 1024", "n1", NodeProcess.listed("initial-nodes", List.of(node))
          + LocalCluster.PATIENT + "\nflotilla.mapreduce.shuffle.port = " + (port + 2));
      node.awaitReady();
      try (KvClient client = KvClients.connect(List.of("localhost:" + (port + 1)), ConfigFactory.load())) {
        Await.until("the client writes", () -> client.put("key", new byte[1]).toCompletableFuture().join() instanceof KvReply.Written);

        for (int i = 0; i < 3 * FLOOD; i++) {
          idle.add(new Socket(InetAddress.getLoopbackAddress(), port + i % 3));
          if (i % 6 == 0) {
            idle.getLast().getOutputStream().write("GET / HTTP/1.1\r\n".getBytes(StandardCharsets.US_ASCII));
          }
        }

        for (int i = 0; i < 20; i++) {
          assertThat(node.send("PUT", "/v1/kv/" + i, "x".repeat(1_000_000)).statusCode()).isEqualTo(200);
        }
        Await.until("the client still writes", () -> client.put("key", new byte[2]).toCompletableFuture().join() instanceof KvReply.Written);
      }
      for (Socket socket : idle) {
        awaitEnd(socket);
      }
      assertThat(node.log()).doesNotContain("Too many open files", "restarts").hasSizeLessThan(50_000);
    } finally {
      idle.forEach(IOUtils::closeQuietly);
    }
  }

  private static void awaitEnd(Socket socket) throws IOException {
    socket.setSoTimeout((int) Await.LIMIT.toMillis());
    try {
      socket.getInputStream().readAllBytes();
    } catch (SocketException _) {
      // A reset ends it too.
    }
  }

  @Test
  void connectionsThatHaveGoneSilentAreReplaced() throws IOException {
    try (NodeProcess n1 = new NodeProcess(folder, "n1", port);
        NodeProcess n2 = new NodeProcess(folder, "n2", port + 2);
        LinkProxy link = new LinkProxy(port + 3, port + 4)) {
      String config = NodeProcess.listed("initial-nodes", List.of(n1, n2)) + "flotilla.remoting.silence-timeout = 5 s\n"
          + "flotilla.links.enabled = off\n";
      n1.start("n1", config);
      n2.start("n2", config + "pekko.remote.artery.bind.port = " + (port + 4));
      n1.expect("PUT", "/v1/kv/key", "before");

      link.silence();

      n1.expect("PUT", "/v1/kv/key", "x".repeat(1_000_000));
      assertThat(n1.log()).contains("so the connections to it are replaced");
    }
  }

  @Test
  void aNodeWithoutACertificateRunsOnlyJobsWithinTheStore() throws IOException, InterruptedException {
    try (NodeProcess node = new NodeProcess(folder, "n1", port)) {
      node.start("n1", NodeProcess.listed("initial-nodes", List.of(node)));
      node.expect("PUT", "/v1/kv/in", "one two");
      String[] job = {"mr", "run", "wordcount", "--endpoint", node.url(), "--data", "n1", "--input", "kv:in", "--output", "kv:out/"};
      Cli.until(result -> result.status() == 0, folder, job);

      job[job.length - 1] = "out";
      Cli.Result refused = Cli.run(folder, job);
      assertThat(refused.status()).isEqualTo(1);
      assertThat(refused.err()).contains("needs flotilla.remoting.tls");
      assertThat(folder.resolve("out")).doesNotExist();
    }
  }

  @Test
  void nodesFindEachOtherByIpv6() throws IOException {
    assumeTrue(NetworkInterface.getByInetAddress(InetAddress.ofLiteral("::1")) != null, "needs IPv6 on loopback");
    try (NodeProcess n1 = new NodeProcess(folder, "n1", port); NodeProcess n2 = new NodeProcess(folder, "n2", port + 2)) {
      String config = NodeProcess.listed("initial-nodes", List.of(n1, n2)).replace("127.0.0.1", "\"::1\"") + "flotilla.remoting.host = \"::1\"";
      n1.start("n1", config);
      n2.start("n2", config);

      n1.expect("PUT", "/v1/kv/key", "value");

      assertThat(n2.expect("GET", "/v1/kv/key", "")).isEqualTo("value");
    }
  }
}
