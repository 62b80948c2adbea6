package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A node's port accepts connections before the node has its keys, and before its file store has started. */
abstract class RestartCases extends BucketFixture {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);

  RestartCases(FilesCluster cluster) {
    super(cluster);
  }

  @Test
  void theFirstRequestWaitsForTheNode() {
    put("a", "old");
    LocalCluster nodes = cluster.nodes();
    nodes.kill("n3");
    nodes.restart("n3");

    record Attempt(String outcome, Duration duration) {}
    Attempt first = Await.value("the port accepts", () -> {
      long startNanos = System.nanoTime();
      try {
        return Optional.of(new Attempt(request("PUT", "/a").send(), Duration.ofNanos(System.nanoTime() - startNanos)));
      } catch (ConnectException _) {
        return Optional.empty();
      }
    });
    nodes.awaitReady(nodes.ids());

    // A very slow machine may need longer than the request may wait.
    assertThat(first).satisfiesAnyOf(attempt -> assertThat(attempt.outcome()).startsWith("HTTP/1.1 200"),
        attempt -> assertThat(attempt.duration()).isGreaterThanOrEqualTo(REQUEST_TIMEOUT));
  }
}
