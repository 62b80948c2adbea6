package io.flotilla.cluster.admin;

import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.placement.Plan;
import io.flotilla.cluster.planner.Overview;
import io.flotilla.cluster.planner.PlannerClient;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.raft.actor.RaftClock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Tells the planner what operators want, and shows what it does, from any node. Thread-safe. */
public final class PlacementAdmin {
  private final RegistryChanges changes;
  private final PlannerClient planner;

  public PlacementAdmin(GroupClient groups, PlannerClient planner, RaftClock clock) {
    this.changes = new RegistryChanges(groups, clock);
    this.planner = planner;
  }

  /** See {@link PlannerClient#overview}. */
  public CompletionStage<Optional<Overview>> overview() {
    return planner.overview();
  }

  /** Moves all replicas away from a node. Refuses at once if the other nodes cannot take them, because the drain would never end. */
  public CompletionStage<AdminReply> drain(String node, Duration wait) {
    return RegistryChanges.with(planner.overview(), overview -> Plan.obstacleToDrain(overview.survey(), node)
        .filter(_ -> !overview.survey().isIn(node, NodeState.DRAINING))
        .map(obstacle -> new AdminReply.Conflict("%s cannot be drained: %s".formatted(node, obstacle)).now())
        .orElseGet(() -> changes.execute(new RegistryCommand.SetNodeState(node, NodeState.DRAINING), wait, registry -> drained(registry, node))));
  }

  private static AdminReply drained(Registry registry, String node) {
    int left = registry.groupsOn(node).size();
    if (left == 0) {
      return new AdminReply.Done();
    }
    return registry.nodes().get(node).state() == NodeState.DRAINING
        ? new AdminReply.InProgress("%s has %d replicas left".formatted(node, left), "nodes/" + node)
        : new AdminReply.Conflict("%s was resumed in the meantime".formatted(node));
  }

  /** Ends a drain or a pause. */
  public CompletionStage<AdminReply> resume(String node) {
    return changes.execute(new RegistryCommand.SetNodeState(node, NodeState.ACTIVE));
  }

  /** Keeps the node's replicas for at least this time, even if it is silent. */
  public CompletionStage<AdminReply> pause(String node, Duration time) {
    return changes.execute(new RegistryCommand.SetNodeState(node, NodeState.PAUSED, time));
  }

  /** Removes a node without replicas. */
  public CompletionStage<AdminReply> remove(String node) {
    return changes.execute(new RegistryCommand.SetNodeState(node, NodeState.REMOVED));
  }

  /** Lets the planner choose the group's members again. */
  public CompletionStage<AdminReply> unpin(String groupId) {
    return changes.execute(new RegistryCommand.UnpinGroup(groupId));
  }

  public CompletionStage<AdminReply> setBalancing(boolean enabled) {
    return changes.execute(new RegistryCommand.SetBalancing(enabled));
  }
}
