package io.flotilla.cli.local;

import static io.flotilla.cli.common.StopObstacles.idOf;

import io.flotilla.cli.common.StopObstacles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * What {@code flotilla status} says about sick nodes and replicas, and about the nodes that must not stop.
 *
 * @param nodes those of {@code /v1/cluster}
 */
record HealthStatus(JsonNode nodes, StopObstacles obstacles, CheckStatus checks) {
  static HealthStatus of(Optional<JsonNode> cluster) {
    JsonNode found = cluster.orElse(MissingNode.getInstance());
    return new HealthStatus(found.path("nodes"), new StopObstacles(found), CheckStatus.of(cluster));
  }

  /** Missing if the cluster has not reported the node. */
  JsonNode conditionsOf(String id) {
    return nodes.valueStream().filter(node -> idOf(node).equals(id)).findFirst().orElse(MissingNode.getInstance()).path("conditions");
  }

  /** The state of a node that runs. A condition's kind begins with it, and the worst condition comes first. */
  String stateOf(String id) {
    return conditionsOf(id).path(0).path("kind").asString("runs").split("_", 2)[0];
  }

  boolean isGood() {
    return !hasSickNode() && !checks.hasDifference();
  }

  private boolean hasSickNode() {
    return nodes.valueStream().anyMatch(node -> !node.path("conditions").isEmpty());
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (JsonNode node : nodes) {
      node.path("conditions").forEach(condition -> lines.add("%s: %s.".formatted(idOf(node), condition.path("text").asString())));
    }
    lines.addAll(checks.lines());
    List<JsonNode> needed = nodes.valueStream().filter(node -> !node.path("neededBy").isEmpty()).toList();
    needed.forEach(node -> lines.add(StopObstacles.describeNeed(node)));
    List<String> mustRun = nodes.valueStream().filter(node -> StopObstacles.isUp(node) && !obstacles.of(node).isEmpty())
        .map(StopObstacles::idOf).toList();
    if (!mustRun.isEmpty() && (hasSickNode() || needed.isEmpty())) {
      lines.add("Do not stop %s.".formatted(String.join(" or ", mustRun)));
    } else if (needed.isEmpty() && !checks.hasDifference()) { // A replica that differs may have the only copy of some writes.
      lines.add(hasSickNode() ? "Each group keeps its majority if one node stops, but writes may be refused." : "You can lose any one node.");
    }
    return lines;
  }
}
