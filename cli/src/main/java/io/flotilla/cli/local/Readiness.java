package io.flotilla.cli.local;

import io.flotilla.cli.common.CommandFailedException;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.LocalNode;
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
  /** A node that has lost its data names this command. It does not become ready until an operator runs it, so waiting would be useless. */
  private static final String REPAIR = "flotilla nodes repair";
  /** A removed node never becomes ready, and the cluster does not need it. */
  private static final String REMOVED = " was removed from ";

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
      String reason = "%s: %s".formatted(node.id(), reasonIn(answer.body()));
      if (reason.contains(REPAIR)) {
        throw new CommandFailedException(reason);
      }
      if (reason.contains(REMOVED)) {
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

  /** A node gives a reason for each of its groups, and it may have hundreds. This shows one of them, if possible one that needs the operator. */
  static String reasonIn(byte[] problem) {
    List<String> reasons = Endpoints.Problem.reasons(problem);
    if (reasons.isEmpty()) {
      return Endpoints.Problem.detail(problem).orElse("not ready");
    }
    return reasons.stream().filter(reason -> reason.contains(REPAIR)).findFirst()
        .orElse(reasons.size() == 1 ? reasons.getFirst() : "%s (1 of %d reasons)".formatted(reasons.getFirst(), reasons.size()));
  }

  private void failIfEnded(List<LocalNode> all) {
    for (LocalNode node : all) {
      if (!node.isAlive()) {
        throw LocalNode.endedWhileStarting(cluster.folder(), node.id());
      }
    }
  }
}
