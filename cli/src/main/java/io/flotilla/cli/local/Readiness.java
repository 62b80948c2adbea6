package io.flotilla.cli.local;

import io.flotilla.cli.common.LocalNode;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** Waits until all nodes of a local cluster are ready. Meanwhile, it prints the reasons why they are not. */
final class Readiness {
  private static final Duration LIMIT = Duration.ofSeconds(90);
  private static final Duration LOOK_AGAIN = Duration.ofMillis(100);
  private static final Duration ANSWER = Duration.ofSeconds(2);
  private static final Duration TELL_EVERY = Duration.ofSeconds(3);
  private static final int OK = 200;

  private final LocalCluster cluster;
  private final PrintWriter err;
  private final List<LocalNode> removed = new ArrayList<>();

  Readiness(LocalCluster cluster, PrintWriter err) {
    this.cluster = cluster;
    this.err = err;
  }

  /**
   * Waits until all the nodes are ready, apart from those that the cluster has removed. Returns those.
   *
   * @throws CommandFailedException if a node ended, has lost its data, or is not ready in time. The message contains the reason. No
   *     node is stopped here
   */
  List<LocalNode> await(List<LocalNode> all) throws InterruptedException {
    long begun = System.nanoTime();
    long told = begun;
    List<LocalNode> waiting = new ArrayList<>(all);
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(ANSWER).build()) {
      while (true) {
        StringJoiner reasons = new StringJoiner("; ");
        waiting.removeIf(node -> isReady(client, node, reasons));
        if (waiting.isEmpty()) {
          return removed;
        }
        failIfEnded(all);
        long now = System.nanoTime();
        if (now - begun > LIMIT.toNanos()) {
          throw new CommandFailedException("not ready after %d s: %s. The nodes are still running; their logs are in %s"
              .formatted(LIMIT.toSeconds(), reasons, cluster.folder().resolve("logs")));
        }
        if (now - told > TELL_EVERY.toNanos()) {
          told = now;
          err.println("waiting: " + reasons);
          err.flush();
        }
        LocalCluster.awaitAnyEnd(all, LOOK_AGAIN);
      }
    }
  }

  private boolean isReady(HttpClient client, LocalNode node, StringJoiner reasons) {
    try {
      URI url = URI.create(node.entry().http() + "/readyz");
      requireOpenPort(url);
      HttpResponse<byte[]> answer = client.send(HttpRequest.newBuilder(url).timeout(ANSWER).build(), BodyHandlers.ofByteArray());
      if (answer.statusCode() == OK) {
        return true;
      }
      NotReady notReady = NotReady.in(answer.body());
      String reason = "%s: %s".formatted(node.id(), notReady.reason());
      if (notReady.needsRepair()) {
        throw new CommandFailedException(reason);
      }
      if (notReady.isRemoved()) {
        removed.add(node);
        return true;
      }
      reasons.add(reason);
    } catch (IOException _) {
      reasons.add(node.id() + " is starting");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return false;
  }

  /** A request that the HTTP client cannot send costs far more processor time, which the starting nodes need. */
  private static void requireOpenPort(URI url) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(url.getHost(), url.getPort()), (int) ANSWER.toMillis());
    }
  }

  private void failIfEnded(List<LocalNode> all) {
    for (LocalNode node : all) {
      if (!node.isAlive()) {
        throw LocalNode.endedWhileStarting(cluster.folder(), node.id());
      }
    }
  }
}
