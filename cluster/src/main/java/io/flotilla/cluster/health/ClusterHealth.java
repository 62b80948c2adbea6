package io.flotilla.cluster.health;

import io.flotilla.cluster.Asks;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;

/** The conditions of this node and of the others. No method needs a disk or a leader. Thread-safe. */
public interface ClusterHealth {
  /** Those of this node. Empty if it is healthy. */
  List<NodeCondition> conditions();

  /** Also empty if the node does not answer, or cannot be asked at the cluster's level. */
  CompletionStage<List<NodeCondition>> conditionsOf(String nodeId);

  /** Has an entry for each of the nodes. */
  default CompletionStage<SortedMap<String, List<NodeCondition>>> survey(Collection<String> nodeIds) {
    return Asks.gatherById(nodeIds, this::conditionsOf);
  }

  /** Why this node's replica of the group is stalled. */
  default Optional<NodeCondition> stallOf(String groupId) {
    return conditions().stream().filter(condition -> condition.stalls(groupId)).findFirst();
  }

  /** The refusal of an operator's transfer to a disabled replica. The group would refuse writes until the transfer timed out. */
  default CompletionStage<Optional<String>> obstacleToLead(String groupId, String nodeId) {
    return conditionsOf(nodeId).thenApply(found -> found.stream().filter(condition -> condition.disables(groupId)).findFirst()
        .map(cause -> "%s cannot lead %s: %s".formatted(nodeId, groupId, cause.text())));
  }
}
