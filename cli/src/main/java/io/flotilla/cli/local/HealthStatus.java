package io.flotilla.cli.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.flotilla.cli.common.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What {@code flotilla status} says about sick nodes and replicas, and about the nodes that must not stop.
 *
 * @param nodes those of {@code /v1/cluster}
 */
record HealthStatus(JsonNode nodes, CheckStatus checks) {
  static HealthStatus of(Optional<JsonNode> cluster) {
    return new HealthStatus(cluster.orElse(MissingNode.getInstance()).path("nodes"), CheckStatus.of(cluster));
  }

  /** Missing if the cluster has not reported the node, or runs an older version. */
  JsonNode conditionsOf(String id) {
    return nodes.valueStream().filter(node -> idOf(node).equals(id)).findFirst().orElse(MissingNode.getInstance()).path("conditions");
  }

  /** The state of a node that runs. A condition's kind begins with it, and the worst condition comes first. */
  String stateOf(String id) {
    return conditionsOf(id).path(0).path("kind").asText("runs").split("_", 2)[0];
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
      node.path("conditions").forEach(condition -> lines.add("%s: %s.".formatted(idOf(node), condition.path("text").asText())));
    }
    lines.addAll(checks.lines());
    List<JsonNode> needed = nodes.valueStream().filter(node -> !node.path("neededBy").isEmpty()).toList();
    needed.forEach(node -> lines.add("%s is needed for the majority of %s.".formatted(idOf(node), Tables.list(node.path("neededBy")))));
    List<String> running = needed.stream().filter(HealthStatus::isUp).map(HealthStatus::idOf).toList();
    if (needed.isEmpty() && !checks.hasDifference()) { // A replica that differs may have the only copy of some writes.
      lines.add(hasSickNode() ? "Each group keeps its majority if one node stops, but writes may be refused." : "You can lose any one node.");
    } else if (hasSickNode() && !running.isEmpty()) {
      lines.add("Do not stop %s.".formatted(String.join(" or ", running)));
    }
    return lines;
  }

  private static boolean isUp(JsonNode node) {
    return node.path("state").asText().equals("up");
  }

  private static String idOf(JsonNode node) {
    return node.path("id").asText();
  }
}
