package io.flotilla.cluster.placement;

import io.flotilla.cluster.placement.PlanStep.Action;
import io.flotilla.cluster.placement.PlanStep.Subject;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.text.Times;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Decides when a silent node counts as lost, and when a lost or paused node becomes active again. */
final class NodePlan {
  /** In a large cluster, a few nodes may well be dead at the same time. */
  private static final int NODES_PER_FAILURE = 20;

  private NodePlan() {}

  static List<PlanStep> of(Survey survey) {
    return survey.registry().currentNodes().stream().flatMap(node -> stepOf(survey, node).stream()).toList();
  }

  private static Optional<PlanStep> stepOf(Survey survey, NodeEntry node) {
    String id = node.id();
    Action activate = new Action.Execute(new RegistryCommand.SetNodeState(id, NodeState.ACTIVE));
    return switch (node.state()) {
      case ACTIVE -> survey.answers(id) ? Optional.empty()
          : step(id, "replace its replicas", "silent for " + Times.of(survey.silenceOf(id)), repair(survey, id));
      case LOST -> survey.answers(id) ? step(id, "use it again", "it responds again", activate) : Optional.empty();
      case PAUSED -> step(id, "use it again", "its pause ends", survey.endedPauses().contains(id) ? activate
          : new Action.Waiting("its pause of %s has not ended".formatted(Times.of(node.pause()))));
      case DRAINING, REMOVED -> Optional.empty();
    };
  }

  /** If many nodes are silent, the network is the likely cause. Copying all their data would only add load. */
  private static Action repair(Survey survey, String node) {
    Duration repairAfter = survey.settings().repairAfter();
    List<String> silent = survey.registry().nodes().keySet().stream().filter(id -> survey.isIn(id, NodeState.ACTIVE) && !survey.answers(id))
        .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())).toList();
    if (repairAfter.isZero()) {
      return new Action.Waiting("automatic repair is off; if the node is dead, drain it");
    }
    if (silent.size() > Math.max(1, survey.registry().currentNodes().size() / NODES_PER_FAILURE)) {
      return new Action.Waiting("%s and %s are silent at the same time; if they are dead, drain them"
          .formatted(String.join(", ", silent.subList(0, silent.size() - 1)), silent.getLast()));
    }
    Duration left = repairAfter.minus(survey.silenceOf(node));
    return left.isPositive() ? new Action.Waiting("repair-after ends in " + Times.of(left))
        : new Action.Execute(new RegistryCommand.SetNodeState(node, NodeState.LOST));
  }

  private static Optional<PlanStep> step(String node, String change, String reason, Action action) {
    return Optional.of(new PlanStep(Subject.NODE, node + ": " + change, reason, List.of(node), action));
  }
}
