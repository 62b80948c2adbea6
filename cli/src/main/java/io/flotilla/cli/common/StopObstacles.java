package io.flotilla.cli.common;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Why a node must not stop, according to a response to {@code GET /v1/cluster} of any release. */
public record StopObstacles(JsonNode cluster) {
  /** Sentences. Empty if the node may stop. */
  public List<String> of(JsonNode node) {
    JsonNode judged = cluster.path("obstaclesToStop");
    return judged.isObject() ? judged.path(idOf(node)).valueStream().map(JsonNode::asString).toList() : judgeForOlderNode(node);
  }

  public static String describeNeed(JsonNode node) {
    return "%s is needed for writes to %s.".formatted(idOf(node), Tables.list(node.path("neededBy")));
  }

  /** An upgrade asks each node while it still runs the old release. Those up to 1.4.0 count only majorities, so a sick node goes first. */
  private List<String> judgeForOlderNode(JsonNode own) {
    List<String> obstacles = new ArrayList<>();
    if (!own.path("neededBy").isEmpty()) {
      obstacles.add(describeNeed(own));
    }
    for (JsonNode other : cluster.path("nodes")) {
      boolean matters = isUp(own) && !other.path("groups").isEmpty();
      if (matters && !isUp(other)) {
        obstacles.add("%s must not stop while %s is down.".formatted(idOf(own), idOf(other)));
      } else if (matters && isSick(other) && !isSick(own)) {
        String condition = other.path("conditions").path(0).path("text").asString();
        obstacles.add("%s must not stop while %s reports that %s.".formatted(idOf(own), idOf(other), condition));
      }
    }
    return obstacles;
  }

  private static boolean isSick(JsonNode node) {
    return !node.path("conditions").isEmpty();
  }

  public static boolean isUp(JsonNode node) {
    return node.path("state").asString().equals("up");
  }

  public static String idOf(JsonNode node) {
    return node.path("id").asString();
  }
}
