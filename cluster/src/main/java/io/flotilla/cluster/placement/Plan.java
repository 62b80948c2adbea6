package io.flotilla.cluster.placement;

import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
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
    List<String> others = draining.usableNodes();
    long zonesLeft = others.stream().map(survey::zoneOf).distinct().count();
    boolean losesZone = zonesLeft < survey.usableNodes().stream().map(survey::zoneOf).distinct().count();
    List<GroupEntry> groups = survey.groups().stream().filter(group -> group.desired().voters().contains(node)).toList();
    for (GroupEntry group : groups) {
      int needed = Math.min(group.desired().voters().size(), draining.wantedVoters(group));
      boolean mayShrink = group.id().equals(Registry.META);
      if (!mayShrink && others.size() < needed) {
        return Optional.of("%s needs %d nodes, but the other active nodes are only %s; add a node first".formatted(group.id(), needed, others));
      }
      List<String> able = others.stream().filter(other -> survey.canRun(group.id(), other)).toList();
      if (!mayShrink && able.size() < needed) {
        return Optional.of("%s needs %d nodes, but of the other active nodes only %s have its state machine; add a node first"
            .formatted(group.id(), needed, able));
      }
      if (!mayShrink && losesZone && zonesLeft < needed) {
        return Optional.of("it is the last active node in zone '%s', and the %d replicas of %s would have only %d zones; add a node there first"
            .formatted(survey.zoneOf(node), needed, group.id(), zonesLeft));
      }
    }
    return ReplicaPlan.firstWithoutTarget(draining, node).map("no other active node has room for the step '%s'"::formatted);
  }

  /** The commands for the registry that start now. */
  public List<RegistryCommand> commands() {
    return steps.stream().flatMap(step -> step.action() instanceof PlanStep.Action.Execute(var command) ? Stream.of(command) : Stream.empty()).toList();
  }
}
