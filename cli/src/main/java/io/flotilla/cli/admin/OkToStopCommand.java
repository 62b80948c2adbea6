package io.flotilla.cli.admin;

import static io.flotilla.cli.common.AdminRequests.path;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.Tables;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code flotilla nodes ok-to-stop}: the step before each stop of a rolling restart. */
@Command(name = "ok-to-stop", footer = {"", Question.EXIT_STATUS},
    description = "Says whether a node may stop now: no other node with replicas is down, and each group keeps its majority.")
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
    return question.answer(cluster, () -> obstaclesIn(cluster.send(Request.get(path("cluster"))).path("nodes"), id),
        new Question.Wording(JsonNodeFactory.instance.objectNode().put("id", id), "okToStop", id + " may stop."));
  }

  static List<String> obstaclesIn(JsonNode nodes, String id) {
    JsonNode own = nodes.valueStream().filter(node -> idOf(node).equals(id)).findFirst().orElseThrow(() -> new CommandFailedException(
        "node '%s' is not among the known nodes %s".formatted(id, nodes.valueStream().map(OkToStopCommand::idOf).toList())));
    List<String> obstacles = new ArrayList<>();
    if (!own.path("neededBy").isEmpty()) {
      obstacles.add("%s is needed for the majority of %s.".formatted(id, Tables.list(own.path("neededBy"))));
    }
    // The groups do not tell everything: the same two nodes may have the copies of a chunk.
    for (JsonNode node : nodes) {
      if (isUp(own) && !isUp(node) && !node.path("groups").isEmpty()) {
        obstacles.add("%s must not stop while %s is down.".formatted(id, idOf(node)));
      }
    }
    return obstacles;
  }

  private static boolean isUp(JsonNode node) {
    return node.path("state").asText().equals("up");
  }

  private static String idOf(JsonNode node) {
    return node.path("id").asText();
  }
}
