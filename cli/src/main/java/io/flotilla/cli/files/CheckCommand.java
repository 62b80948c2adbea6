package io.flotilla.cli.files;

import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.Json;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.cli.common.Retries;
import io.flotilla.work.Pause;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** {@code flotilla files check}: lets all nodes scrub now, and waits for them. */
@Command(name = "check", description = {"Reads all copies now, repairs damage, and lists the objects that have lost data.",
    "The exit status is 1 if data is lost, or if a node did not respond or has restarted. After Ctrl-C, the check continues."})
final class CheckCommand implements Callable<Integer> {
  private static final Duration LOOK_AGAIN = Duration.ofMillis(500);
  /** The search for damaged objects reads all names. */
  private static final Duration ANSWER_LIMIT = Duration.ofMinutes(1);

  @Spec
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Option(names = "--json", description = "print JSON")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Endpoints nodes = endpoints.open(ANSWER_LIMIT);
    Retries retries = new Retries(nodes, Retries.USUAL_LIMIT, spec.commandLine().getErr());
    JsonNode first = Endpoints.ok(nodes.send(Request.of("POST", "/v1/files/check")));
    JsonNode last = awaitEnd(retries, first);
    CheckResult result = CheckResult.of(first, last, Endpoints.ok(retries.send(Request.get("/v1/files/damaged"))));
    PrintWriter out = spec.commandLine().getOut();
    (json ? List.of(Json.JSON.writeValueAsString(result)) : result.lines()).forEach(out::println);
    out.flush();
    return result.ok() ? 0 : 1;
  }

  /** Returns the first status in which no node is checking. */
  private JsonNode awaitEnd(Retries retries, JsonNode first) throws IOException, InterruptedException {
    long total = checking(first).mapToLong(node -> node.path("chunks").asLong()).sum();
    long startNanos = System.nanoTime();
    JsonNode status = first;
    try (ProgressDisplay progress = new ProgressDisplay(spec.commandLine().getErr(), "checking", Progress.Unit.CHUNKS, total)) {
      long shown = 0;
      while (checking(status).findAny().isPresent()) {
        Pause.of(LOOK_AGAIN);
        status = Endpoints.ok(retries.send(Request.get("/v1/files")));
        long elapsedMillis = Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
        long done = Math.max(0, total - checking(status).mapToLong(node -> chunksLeft(node, elapsedMillis)).sum());
        progress.advance(done - shown);
        shown = done;
      }
    }
    return status;
  }

  private static Stream<JsonNode> checking(JsonNode status) {
    return status.path("nodes").valueStream().filter(node -> node.at("/report/checking").asBoolean());
  }

  /** A node has no chunks to scrub both before and after its pass. */
  private static long chunksLeft(JsonNode node, long elapsedMillis) {
    long left = node.at("/report/chunksToScrub").asLong();
    boolean hasBegun = left > 0 || node.at("/report/sinceScrubMillis").asLong() <= elapsedMillis;
    return hasBegun ? left : node.path("chunks").asLong();
  }
}
