package io.flotilla.cluster.host;

import io.flotilla.cluster.host.GroupManager.Command;
import io.flotilla.cluster.host.GroupManager.Erased;
import io.flotilla.cluster.host.Reconciliation.Action;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.raft.actor.ReplicaSpec;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/** Starts, stops and erases the replicas of this node, as {@link Reconciliation} decides. It knows why a replica does not run. */
final class LocalReplicas {
  private final ActorContext<Command> context;
  private final String nodeId;
  private final IdentityKeeper identity;
  private final RegistryLink registry;
  private final ReplicaFactory factory;
  private final ActorRef<HostCommand> guardian;
  private final Set<String> running = new HashSet<>();
  private final Set<String> removing = new HashSet<>();
  private final SortedMap<String, ReplicaFailure> failures = new TreeMap<>();

  LocalReplicas(ActorContext<Command> context, String nodeId, IdentityKeeper identity, RegistryLink registry, ReplicaFactory factory,
      ActorRef<HostCommand> guardian) {
    this.context = context;
    this.nodeId = nodeId;
    this.identity = identity;
    this.registry = registry;
    this.factory = factory;
    this.guardian = guardian;
  }

  /** Starts the replicas in the node's record, and continues each removal that a restart has interrupted. */
  void startRecorded() {
    NodeRecord record = identity.record();
    for (HostedReplica replica : record.replicas().values()) {
      if (record.leaving().contains(replica.groupId())) {
        removing.add(replica.groupId());
        erase(replica);
      } else {
        run(replica);
      }
    }
  }

  boolean runs(String groupId) {
    return running.contains(groupId);
  }

  /** What the node must do to agree with the registry. */
  List<Action> plan() {
    return Reconciliation.plan(nodeId, registry.latest(), identity.record().replicas());
  }

  void carryOut(Action action) {
    switch (action) {
      // The planner moves such a replica away. If the node recorded it, the node could not start again until then.
      case Action.Start(var replica) when factory.lacksCode(replica.groupId()) ->
          noteFailure(replica.groupId(), "this node lacks the group's state machine");
      case Action.Start(var replica) -> {
        identity.remember(identity.record().with(replica));
        failures.remove(replica.groupId());
        run(replica);
      }
      case Action.Remove(var groupId) -> {
        if (removing.add(groupId)) {
          context.getLog().info("{}/{} is no longer a member of the group and is being removed", nodeId, groupId);
          guardian.tell(new HostCommand.StopReplica(groupId));
        }
      }
      case Action.ConfirmRemoved(var groupId) -> {
        failures.remove(groupId);
        registry.tell(new RegistryCommand.ReplicaRemoved(groupId, nodeId));
      }
      case Action.ReportLost(var groupId) -> {
        String lost = "this node has lost its replica; to create a new one, run: flotilla nodes repair " + nodeId;
        if (noteFailure(groupId, new ReplicaFailure(lost, true))) {
          context.getLog().error("{}/{}: {}", nodeId, groupId, lost);
        }
      }
    }
  }

  private void run(HostedReplica replica) {
    ReplicaSpec started = factory.create(replica.groupId(), replica.generation(), replica.on(nodeId), replica.bootstrap());
    running.add(replica.groupId());
    guardian.tell(new HostCommand.StartReplica(started));
  }

  void onStopped(String groupId) {
    if (running.remove(groupId) && removing.contains(groupId)) {
      // Recorded before deleting. Otherwise, after a crash, the replica could start with only a part of its data.
      identity.remember(identity.record().withLeaving(groupId));
      erase(identity.record().replicas().get(groupId));
    }
  }

  private void erase(HostedReplica replica) {
    String persistenceId = ReplicaSpec.persistenceId(replica.groupId(), replica.on(nodeId));
    Adapter.actorOf(context, ReplicaEraser.props(persistenceId, context.getSelf(), new Erased(replica.groupId())));
  }

  void onErased(String groupId) {
    removing.remove(groupId);
    failures.remove(groupId);
    identity.remember(identity.record().without(groupId));
    registry.tell(new RegistryCommand.ReplicaRemoved(groupId, nodeId));
  }

  /** By group, the reason why its replica does not run. */
  SortedMap<String, ReplicaFailure> failures() {
    return Collections.unmodifiableSortedMap(failures);
  }

  /** Returns whether the reason is new, so that the caller logs it only once. */
  boolean noteFailure(String groupId, String reason) {
    return noteFailure(groupId, new ReplicaFailure(reason, false));
  }

  boolean noteFailure(String groupId, ReplicaFailure failure) {
    return !failure.equals(failures.put(groupId, failure));
  }

  void clearFailure(String groupId) {
    failures.remove(groupId);
  }

  /** Keeps any other reason. */
  void clearFailure(String groupId, String reason) {
    failures.remove(groupId, new ReplicaFailure(reason, false));
  }
}
