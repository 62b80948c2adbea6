package io.flotilla.cluster.host;

import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.cluster.host.GroupManager.Command;
import io.flotilla.cluster.host.GroupManager.Discard;
import io.flotilla.cluster.host.GroupManager.Erased;
import io.flotilla.cluster.host.GroupManager.QuarantineOutcome;
import io.flotilla.cluster.host.GroupManager.QuarantineReplica;
import io.flotilla.cluster.host.Reconciliation.Action;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.RegistryInput;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.ReplicaSpec;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/** Starts, quarantines and erases the replicas of this node, as {@link Reconciliation} decides. It knows why a replica does not run. */
final class LocalReplicas {
  private static final Duration COPY_RETRY_PAUSE = Duration.ofSeconds(10);

  private final ActorContext<Command> context;
  private final String nodeId;
  private final IdentityKeeper identity;
  private final RegistryLink registry;
  private final QuarantineMarks marks;
  private final ReplicaFactory factory;
  private final ActorRef<HostCommand> guardian;
  private final Set<String> running = new HashSet<>();
  private final Set<String> removing = new HashSet<>();
  private final SortedMap<String, ReplicaFailure> failures = new TreeMap<>();
  /** By group, the senders of quarantines that wait for the replica to stop. */
  private final Map<String, List<ActorRef<QuarantineOutcome>>> awaitingStop = new HashMap<>();

  LocalReplicas(ActorContext<Command> context, String nodeId, IdentityKeeper identity, RegistryLink registry, QuarantineMarks marks,
      ReplicaFactory factory, ActorRef<HostCommand> guardian) {
    this.context = context;
    this.nodeId = nodeId;
    this.identity = identity;
    this.registry = registry;
    this.marks = marks;
    this.factory = factory;
    this.guardian = guardian;
  }

  /** Starts the replicas in the node's record, and continues each removal that a restart has interrupted. */
  void startRecorded() {
    NodeRecord record = identity.record();
    marks.retain(record.replicas());
    marks.conditions().forEach(this::log);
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
    List<Action> actions = new ArrayList<>(quarantineActions());
    actions.addAll(Reconciliation.plan(nodeId, registry.latest(), identity.record().replicas()));
    return actions;
  }

  private List<Action> quarantineActions() {
    return Reconciliation.quarantines(nodeId, registry.latest(), identity.record().replicas(), marks.groups());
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
          stopAndDiscard(groupId);
        }
      }
      case Action.ConfirmRemoved(var groupId) -> {
        failures.remove(groupId);
        registry.tell(new RegistryCommand.ReplicaRemoved(groupId, nodeId));
      }
      case Action.ReportQuarantine(var groupId) -> reportQuarantine(groupId);
      case Action.Quarantine(var groupId) -> quarantine(groupId, "it was quarantined before its data folder was reverted");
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
    if (!marks.holds(replica.groupId(), started.self())) {
      running.add(replica.groupId());
    }
    guardian.tell(new HostCommand.StartReplica(started));
  }

  void onQuarantine(QuarantineReplica request) {
    String groupId = request.groupId();
    boolean exists = identity.record().replicas().containsKey(groupId) && !identity.record().leaving().contains(groupId)
        && peerOf(groupId).equals(request.replica());
    if (exists && !marks.holds(groupId, request.replica())) {
      quarantine(groupId, request.reason());
      reportQuarantine(groupId);
    }
    if (exists && runs(groupId)) {
      awaitingStop.computeIfAbsent(groupId, _ -> new ArrayList<>()).add(request.replyTo());
    } else {
      request.replyTo().tell(new QuarantineOutcome(exists));
    }
  }

  private void quarantine(String groupId, String reason) {
    log(marks.add(groupId, peerOf(groupId), reason));
    if (!removing.contains(groupId)) {
      guardian.tell(new HostCommand.StopReplica(groupId));
    }
  }

  private void log(NodeCondition quarantine) {
    context.getLog().error("{}: {}", nodeId, quarantine.text());
  }

  private void reportQuarantine(String groupId) {
    registry.tell(new RegistryInput.ReplicaQuarantined(groupId, nodeId, peerOf(groupId).number()));
  }

  private PeerId peerOf(String groupId) {
    return identity.record().replicas().get(groupId).on(nodeId);
  }

  /** A quarantined replica has been told to stop already. By a message, all removals of one plan share a copy. */
  private void stopAndDiscard(String groupId) {
    if (!marks.groups().contains(groupId)) {
      guardian.tell(new HostCommand.StopReplica(groupId));
    } else if (!runs(groupId)) {
      context.getSelf().tell(new Discard(groupId));
    }
  }

  void onStopped(String groupId) {
    awaitingStop.getOrDefault(groupId, List.of()).forEach(sender -> sender.tell(new QuarantineOutcome(true)));
    awaitingStop.remove(groupId);
    if (running.remove(groupId) && removing.contains(groupId)) {
      discard(groupId);
    }
  }

  /** Begins to erase a stopped replica. A quarantined one may have the only copy of some writes. */
  void discard(String groupId) {
    if (marks.groups().contains(groupId) && !keepCopy(groupId)) {
      var _ = context.scheduleOnce(COPY_RETRY_PAUSE, context.getSelf(), new Discard(groupId));
      return;
    }
    // Recorded before deleting. Otherwise, after a crash, the replica could start with only a part of its data.
    identity.remember(identity.record().withLeaving(groupId));
    erase(identity.record().replicas().get(groupId));
  }

  private boolean keepCopy(String groupId) {
    try {
      String place = marks.copyOf(groupId, other -> removing.contains(other) && !runs(other));
      context.getLog().warn("{}/{}: a copy of the quarantined replica is in {}; 'flotilla backup salvage' reads the store's keys from it", nodeId, groupId, place);
      return true;
    } catch (UncheckedIOException failure) {
      context.getLog().error("{}/{}: the quarantined replica is not erased without a copy: {}", nodeId, groupId, failure.getMessage());
      return false;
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
    marks.retain(identity.record().replicas());
    registry.tell(new RegistryCommand.ReplicaRemoved(groupId, nodeId));
  }

  /** By group, the reason why its replica does not run. */
  SortedMap<String, ReplicaFailure> failures() {
    SortedMap<String, ReplicaFailure> all = new TreeMap<>(failures);
    marks.conditions().forEach(found -> all.put(found.groupId().orElseThrow(), new ReplicaFailure(found.text(), true)));
    return all;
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
