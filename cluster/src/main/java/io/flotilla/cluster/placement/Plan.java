package io.flotilla.cluster.placement;

import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.raft.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/** All changes that the cluster needs, in the order in which they start. The planner does nothing that is not a step of its plan. */
public record Plan(List<PlanStep> steps) {
  /** Makes the plan. Pure: equal surveys give equal plans. */
  public static Plan of(Survey survey) {
    List<PlanStep> replicas = ReplicaPlan.of(survey);
    return new Plan(Stream.of(NodePlan.of(survey), replicas, ShardPlan.of(survey), LeaderPlan.of(survey, replicas)).flatMap(List::stream).toList());
  }

  /** The nodes for a new group. Empty if too few nodes are usable. Otherwise shards could move to a group with a single copy. */
  public static Optional<SortedSet<String>> nodesFor(Survey survey, String groupId) {
    return ReplicaPlan.nodesFor(survey, groupId);
  }

  /** Why the node cannot be drained. Empty if it can. */
  public static Optional<String> obstacleToDrain(Survey survey, String node) {
    Survey draining = survey.withRegistry(survey.registry().apply(new RegistryCommand.SetNodeState(node, NodeState.DRAINING)).next());
    return survey.groups().stream().filter(group -> group.desired().voters().contains(node))
        .filter(group -> !group.id().equals(Registry.META)) // It may shrink.
        .flatMap(group -> shortage(survey, draining, group, node).stream()).findFirst()
        .or(() -> ReplicaPlan.firstWithoutTarget(draining, node).map("no other active node has room for the step '%s'"::formatted));
  }

  /** Which nodes or zones the group would lack after the drain. */
  private static Optional<String> shortage(Survey before, Survey draining, GroupEntry group, String node) {
    VoterCounts needed = VoterCounts.wantedBy(draining, group).withoutGrowthFrom(VoterCounts.of(group.desired().voters()));
    List<String> others = draining.usableDataNodes();
    boolean hasWitness = others.size() < draining.usableNodes().size();
    if (PeerId.isWitness(node) && !hasWitness && (needed.witnesses() > 0 || others.size() < needed.data())) {
      return Optional.of("%s needs a witness, but no other one is active; add a witness first".formatted(group.id()));
    }
    String nodes = hasWitness ? "data nodes" : "nodes";
    if (others.size() < needed.data()) {
      return Optional.of("%s needs %d %s, but the other active %s are only %s; add a node first"
          .formatted(group.id(), needed.data(), nodes, nodes, others));
    }
    List<String> able = others.stream().filter(other -> before.canRun(group.id(), other)).toList();
    if (able.size() < needed.data()) {
      return Optional.of("%s needs %d %s, but of the other active nodes only %s have its state machine; add a node first"
          .formatted(group.id(), needed.data(), nodes, able));
    }
    long zonesLeft = zonesOf(draining);
    if (zonesLeft < zonesOf(before) && zonesLeft < needed.zones()) {
      return Optional.of("it is the last active node in zone '%s', and the %d replicas of %s would have only %d zones; add a node there first"
          .formatted(before.zoneOf(node), needed.total(), group.id(), zonesLeft));
    }
    return Optional.empty();
  }

  private static long zonesOf(Survey survey) {
    return survey.usableNodes().stream().map(survey::zoneOf).distinct().count();
  }

  /** The commands for the registry that start now. */
  public List<RegistryCommand> commands() {
    return steps.stream().flatMap(step -> step.action() instanceof PlanStep.Action.Execute(var command) ? Stream.of(command) : Stream.empty()).toList();
  }
}
