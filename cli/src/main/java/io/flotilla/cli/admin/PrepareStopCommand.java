package io.flotilla.cli.admin;

import static io.flotilla.cli.common.AdminRequests.path;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.work.Pause;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** {@code flotilla nodes prepare-stop}: the step before each stop of a rolling restart. */
@Command(name = "prepare-stop", footer = {"", "Exit status: 0 the node may stop, 1 it could not be asked for 20 s, 2 wrong usage."},
    description = "Waits until a node may stop, and then keeps all others from stopping for a minute. The node must be among the endpoints.")
final class PrepareStopCommand implements Callable<Integer> {
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  /** Two nodes that ask at once may both get a no. So each pauses for a random time. */
  private static final int MIN_PAUSE_MILLIS = 500;
  private static final int MAX_PAUSE_MILLIS = 5_000;

  @Mixin
  private AdminRequests cluster;

  @Parameters(paramLabel = "NODE")
  private String id;

  @Override
  public Integer call() throws IOException, InterruptedException {
    JsonNode said = MissingNode.getInstance();
    JsonNode verdict = ask();
    while (!verdict.path("okToStop").asBoolean()) {
      if (!verdict.equals(said)) {
        verdict.path("reasons").forEach(reason -> cluster.sayProgress(reason.asString()));
      }
      said = verdict;
      pause();
      verdict = ask();
    }
    cluster.print(verdict, id + " may stop.");
    return 0;
  }

  private JsonNode ask() throws IOException, InterruptedException {
    // An open connection would outlive the node's DNS name. Then the last pods of a deleted cluster would wait for each other.
    Request request = new Request("POST", path("nodes", id, "prepare-stop"), Map.of("Connection", "close"), new byte[0]);
    long endNanos = System.nanoTime() + PATIENCE.toNanos();
    for (boolean isFirst = true; true; isFirst = false) {
      String problem;
      try {
        Endpoints.Answer answer = cluster.askBriefly(request);
        if (answer.status() < HttpURLConnection.HTTP_INTERNAL_ERROR || System.nanoTime() - endNanos >= 0) {
          return Endpoints.ok(answer);
        }
        problem = answer.problem();
      } catch (IOException failure) {
        if (System.nanoTime() - endNanos >= 0) {
          throw failure;
        }
        problem = failure.getMessage();
      }
      if (isFirst) {
        cluster.sayProgress("%s. Retrying for %d s.".formatted(problem, PATIENCE.toSeconds()));
      }
      pause();
    }
  }

  private static void pause() throws InterruptedException {
    Pause.of(Duration.ofMillis(ThreadLocalRandom.current().nextInt(MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS)));
  }
}
