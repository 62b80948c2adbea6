package io.flotilla.cluster.host;

import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.ReplicaEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** Decides how a node's replicas must change to match the registry. A pure function. */
final class Reconciliation {
  /** One change. */
  sealed interface Action {
    String groupId();

    /** Record the replica and start it. */
    record Start(HostedReplica replica) implements Action {
      @Override
      public String groupId() {
        return replica.groupId();
      }
    }

    /** Stop the replica, delete its data, remove it from the record and confirm this to the registry. */
    record Remove(String groupId) implements Action {}

    /** Confirm to the registry that a replica is deleted. It no longer exists on this node. */
    record ConfirmRemoved(String groupId) implements Action {}

    /** Report that the replica was lost with the node's former data. A new replica with the same id could vote twice in one term. */
    record ReportLost(String groupId) implements Action {}

    /** Tell the registry that the replica is quarantined. */
    record ReportQuarantine(String groupId) implements Action {}

    /** Quarantine the replica again, because the node has lost the mark. */
    record Quarantine(String groupId) implements Action {}
  }

  private Reconciliation() {}

  /**
   * Compares the registry with the node's replicas.
   *
   * @param registry the result of a linearizable read, not necessarily the latest one
   * @param hosted the node's replicas, by group
   */
  static List<Action> plan(String self, Registry registry, Map<String, HostedReplica> hosted) {
    List<Action> actions = new ArrayList<>();
    registry.removedGroups().forEach((id, holders) -> {
      if (holders.contains(self) && !hosted.containsKey(id)) {
        actions.add(new Action.ConfirmRemoved(id));
      }
    });
    for (GroupEntry group : registry.groups().values()) {
      if (group.departing().contains(self) && !hosted.containsKey(group.id())) {
        actions.add(new Action.ConfirmRemoved(group.id()));
      } else if (group.replicas().containsKey(self)) {
        maybeChange(self, registry, group, hosted).ifPresent(actions::add);
      }
    }
    // This includes replicas that the registry has forgotten, because the node was removed while it was down.
    hosted.keySet().stream().filter(groupId -> !registry.groups().isEmpty() && !registry.hasReplica(groupId, self)).sorted()
        .forEach(groupId -> actions.add(new Action.Remove(groupId)));
    return actions;
  }

  private static Optional<Action> maybeChange(String self, Registry registry, GroupEntry group, Map<String, HostedReplica> hosted) {
    ReplicaEntry entry = group.replicas().get(self);
    HostedReplica held = hosted.get(group.id());
    boolean belongsHere = entry.folderId().equals(registry.nodes().get(self).folderId());
    if (held != null && held.number() == entry.number()) {
      return Optional.empty();
    }
    // The node was repaired, and then its former data returned. Until the repair ends, the group may need the former replica. The operator
    // can repair the node again, with this data.
    if (held != null && (group.settled() || belongsHere)) {
      return Optional.of(new Action.Remove(group.id()));
    }
    if (!belongsHere) {
      return Optional.of(new Action.ReportLost(group.id()));
    }
    // Always false for the first groups: their replicas have the number 0, and start when the cluster is founded.
    boolean beganWithGroup = entry.number() == group.createdNumber();
    return Optional.of(new Action.Start(
        new HostedReplica(group.id(), group.generation(), entry.number(), beganWithGroup ? group.foundingVoters() : new TreeSet<>())));
  }

  /** A replica is quarantined if the node or the registry says so. {@code marked} has the groups for which the node does. */
  static List<Action> quarantines(String self, Registry registry, Map<String, HostedReplica> hosted, Set<String> marked) {
    List<Action> actions = new ArrayList<>();
    hosted.forEach((groupId, held) -> {
      boolean isMarked = marked.contains(groupId);
      if (registry.hasReplica(groupId, held.on(self)) && registry.groups().get(groupId).isQuarantinedOn(self) != isMarked) {
        actions.add(isMarked ? new Action.ReportQuarantine(groupId) : new Action.Quarantine(groupId));
      }
    });
    return actions;
  }

  /** The replicas of a founder, one for each of the first groups that it belongs to. */
  static List<HostedReplica> founding(String self, SortedMap<String, SortedSet<String>> votersByGroup) {
    return votersByGroup.entrySet().stream().filter(group -> group.getValue().contains(self))
        .map(group -> new HostedReplica(group.getKey(), 0, 0, group.getValue())).toList();
  }
}
