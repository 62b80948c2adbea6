package io.flotilla.cli.common;

import java.util.List;
import tools.jackson.databind.JsonNode;

/** Why a node must not stop, according to a response to {@code GET /v1/cluster}. */
public record StopObstacles(JsonNode cluster) {
  /** Sentences. Empty if the node may stop. */
  public List<String> of(JsonNode node) {
    return cluster.path("obstaclesToStop").path(idOf(node)).valueStream().map(JsonNode::asString).toList();
  }

  public static String describeNeed(JsonNode node) {
    return "%s is needed for writes to %s.".formatted(idOf(node), Tables.list(node.path("neededBy")));
  }

  public static boolean isUp(JsonNode node) {
    return node.path("state").asString().equals("up");
  }

  public static String idOf(JsonNode node) {
    return node.path("id").asString();
  }
}
