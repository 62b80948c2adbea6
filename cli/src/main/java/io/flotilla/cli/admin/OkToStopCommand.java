package io.flotilla.cli.admin;

import static io.flotilla.cli.common.AdminRequests.path;
import static io.flotilla.cli.common.StopObstacles.idOf;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.StopObstacles;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code flotilla nodes ok-to-stop}: says whether a node may stop, and reserves nothing. */
@Command(name = "ok-to-stop", footer = {"", Question.EXIT_STATUS},
    description = "Says whether a node may stop now: no write needs it, and no other node is down, stalled or stopping.")
final class OkToStopCommand implements Callable<Integer> {
  @Mixin
  private AdminRequests cluster;

  @Mixin
  private Question question;

  @Parameters(paramLabel = "NODE")
  private String id;

  @Override
  public Integer call() throws IOException, InterruptedException {
    // Unlike /v1/nodes, this route works while meta has no leader.
    return question.answer(cluster, () -> obstaclesIn(cluster.send(Request.get(path("cluster")))),
        new Question.Wording(JsonNodeFactory.instance.objectNode().put("id", id), "okToStop", id + " may stop."));
  }

  private List<String> obstaclesIn(JsonNode view) {
    JsonNode nodes = view.path("nodes");
    JsonNode own = nodes.valueStream().filter(node -> idOf(node).equals(id)).findFirst().orElseThrow(() -> new CommandFailedException(
        "node '%s' is not among the known nodes %s".formatted(id, nodes.valueStream().map(StopObstacles::idOf).toList())));
    if (!view.has("obstaclesToStop")) {
      throw new CommandFailedException("the node does not say which nodes may stop; use the command line of its release");
    }
    return new StopObstacles(view).of(own);
  }
}
