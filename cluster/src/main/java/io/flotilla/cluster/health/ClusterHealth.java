package io.flotilla.cluster.health;

import io.flotilla.cluster.NodeAnswer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The conditions of this node and of the others. No method needs a disk or a leader. Thread-safe. */
public interface ClusterHealth {
  /** For a caller that has little time. */
  Duration QUICK = Duration.ofMillis(800);
  /** For a verdict that an operator sees. A node that has just started can be slow. */
  Duration PATIENT = Duration.ofSeconds(2);

  /** Those of this node. Empty if it is healthy. */
  List<NodeCondition> conditions();

  CompletionStage<NodeAnswer<List<NodeCondition>>> conditionsOf(String nodeId, Duration limit);

  /** Why this node's replica of the group is stalled. */
  default Optional<NodeCondition> stallOf(String groupId) {
    return conditions().stream().filter(condition -> condition.stalls(groupId)).findFirst();
  }

  /** The refusal of an operator's transfer to a silent or disabled replica. Writes would be refused until the transfer timed out. */
  default CompletionStage<Optional<String>> obstacleToLead(String groupId, String nodeId) {
    return conditionsOf(nodeId, PATIENT).thenApply(answer ->
        whyDisabled(answer, groupId).map(cause -> "%s cannot lead %s: %s".formatted(nodeId, groupId, cause)));
  }

  /** Why the answering node's replica of the group cannot work, or will not for long. */
  static Optional<String> whyDisabled(NodeAnswer<List<NodeCondition>> answer, String groupId) {
    return answer.isSilent() ? Optional.of("it does not respond")
        : answer.orElse(List.of()).stream().filter(condition -> condition.disables(groupId) || condition.isStopping())
            .findFirst().map(NodeCondition::text);
  }
}
