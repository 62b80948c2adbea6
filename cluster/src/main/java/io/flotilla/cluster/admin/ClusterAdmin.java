package io.flotilla.cluster.admin;

import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.cluster.registry.RegistryReply;
import io.flotilla.raft.Failover;
import io.flotilla.raft.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Shows and changes the cluster, from any node. Thread-safe. Results complete exceptionally only on bugs. */
public interface ClusterAdmin {
  AdminReply NO_META_LEADER = new AdminReply.Unavailable("the group meta currently has no leader");

  /** See {@link RegistryChanges#asOf}. */
  ClusterAdmin asOf(OptionalLong number);

  CompletionStage<List<NodeView>> nodes();

  /** All groups, ordered by id, with the status of each replica. Replicas that do not reply in time are left out. */
  CompletionStage<List<GroupView>> groups();

  /** Creates a group with these voters. If there are none, the planner chooses them. Completes once the group has a leader. */
  CompletionStage<AdminReply> addGroup(String groupId, SortedSet<String> replicas);

  /** Removes a group. Completes once its shards have moved to other groups. */
  CompletionStage<AdminReply> removeGroup(String groupId);

  /** See {@link GroupDeletion}. */
  CompletionStage<AdminReply> deleteGroup(String groupId);

  CompletionStage<AdminReply> transferLeadership(String groupId, String node);

  /** Changes a group's membership. Completes once the change is committed and only the new membership is in force. */
  CompletionStage<AdminReply> changeMembers(String groupId, SortedSet<String> voters, SortedSet<String> learners);

  /** Replaces a node's lost and quarantined replicas. Done once all its replicas have caught up. */
  CompletionStage<AdminReply> repairNode(String node);

  /** The status of the replicas on this node, by group. Asks no other node. Replicas that do not reply in time are left out. */
  CompletionStage<SortedMap<String, ReplicaView>> localReplicas();

  /** Whether all replicas on this node work. */
  CompletionStage<Readiness> readiness();

  /**
   * One node.
   *
   * @param state {@code up} or {@code unreachable}, according to the failure detector of this node
   * @param shards the number of shards in the groups of its replicas
   * @param neededBy the groups whose writes need it now: for a majority, for room, or for the copies of a chunk
   * @param zone empty if it has none
   * @param conditions empty if it is healthy, or cannot be asked
   */
  record NodeView(String id, String address, Optional<String> http, String state, List<String> groups, int shards, List<String> neededBy,
      String zone, List<ConditionView> conditions) {
    static final String UP = "up";

    public boolean isWitness() {
      return PeerId.isWitness(id);
    }
  }

  /** A {@link NodeCondition} for operators. */
  record ConditionView(String kind, String text, Optional<String> group) {
    static ConditionView of(NodeCondition condition) {
      return new ConditionView(condition.kind().label(), condition.text(), condition.groupId());
    }

    boolean is(NodeCondition.Kind other) {
      return kind.equals(other.label());
    }
  }

  /**
   * One group.
   *
   * @param leader empty if no leader is known
   * @param pinned whether an operator has chosen its members
   * @param kind see {@link GroupKinds}
   * @param failover {@code ready} if another replica could take over, otherwise {@code waiting}. Empty without a witness or a leader
   */
  record GroupView(String id, Optional<String> leader, long term, List<String> voters, List<String> learners,
      List<ReplicaView> replicas, boolean pinned, String kind, Optional<String> failover) {
    public GroupView(String id, Optional<String> leader, long term, List<String> voters, List<String> learners,
        List<ReplicaView> replicas, boolean pinned) {
      this(id, leader, term, voters, learners, replicas, pinned, GroupKinds.of(id),
          replicas.stream().filter(replica -> leader.equals(Optional.of(replica.node()))).findFirst()
              .flatMap(ReplicaView::failover).map(state -> state == Failover.READY && standbyAnswers(voters, replicas) ? "ready" : "waiting"));
    }

    /** The leader of an idle group does not notice a dead standby, because no entry waits for it. */
    private static boolean standbyAnswers(List<String> voters, List<ReplicaView> replicas) {
      long answering = replicas.stream().map(ReplicaView::node).filter(node -> voters.contains(node) && !PeerId.isWitness(node)).count();
      return 2 * answering > voters.size();
    }
  }

  /**
   * One replica.
   *
   * @param memoryBytes its state in the heap, with the latest changes of its records on disk
   * @param diskBytes the files of its records on disk, without its log; 0 if all records are in memory
   * @param failover present only at the leader of a group with a witness
   */
  record ReplicaView(String node, String role, long term, long commitIndex, long lastApplied, long lastIndex,
      long snapshotIndex, long memoryBytes, long diskBytes, Optional<Failover> failover) {}

  /**
   * Whether the node is ready.
   *
   * @param reasons why it is not ready; empty: it is ready
   * @param groupsWithoutLeader the groups whose replicas on this node know no leader
   * @param servesOtherGroups the only reasons are such groups, and learners that catch up. The node knows some group's leader, so it is
   *     not cut off
   * @param groupsToRepair the groups whose replicas on this node are lost, damaged or quarantined
   * @param isRemoved whether the node was removed from the cluster
   */
  record Readiness(List<String> reasons, List<String> groupsWithoutLeader, boolean servesOtherGroups, List<String> groupsToRepair,
      boolean isRemoved) {
    public Readiness(List<String> reasons) {
      this(reasons, List.of());
    }

    public Readiness(List<String> reasons, List<String> groupsWithoutLeader) {
      this(reasons, groupsWithoutLeader, false, List.of(), false);
    }

    /** Whether the node can serve the groups that work. A group without a leader is no better at another node. */
    public Readiness forTraffic() {
      return servesOtherGroups ? new Readiness(List.of()) : this;
    }

    public boolean ready() {
      return reasons.isEmpty();
    }

    /**
     * Stalls and a stop replace the other reasons, which are mostly their symptoms. A full node stays ready. Otherwise it could not
     * be restarted with a larger disk or heap, because a rolling restart waits for the other nodes.
     */
    Readiness withConditions(List<NodeCondition> conditions) {
      List<String> causes = conditions.stream().filter(found -> found.isStall() || found.isStopping()).map(NodeCondition::text).toList();
      return causes.isEmpty() ? this : new Readiness(causes, groupsWithoutLeader, false, groupsToRepair, isRemoved);
    }

    /** Adds the reasons of the services. They count only once the replicas are ready, because they mostly wait for those. */
    public Readiness withServices(List<String> whyNotReady) {
      return ready() ? new Readiness(whyNotReady) : this;
    }
  }

  /** The outcome of a change. */
  sealed interface AdminReply {
    record Done() implements AdminReply {}

    /** The change has begun and continues. {@code subject} names what shows its progress, such as {@code nodes/n3}. */
    record InProgress(String detail, String subject) implements AdminReply {}

    /** The group or node does not exist. */
    record NotFound(String detail) implements AdminReply {}

    /** Not done: it conflicts with the current state, or with another change in progress. */
    record Conflict(String detail) implements AdminReply {}

    record Invalid(String detail) implements AdminReply {}

    /** Not done: there is no leader, or a node does not reply. */
    record Unavailable(String detail) implements AdminReply {}

    /** The change did not complete in time. It may still complete later. */
    record OutcomeUnknown(String detail) implements AdminReply {}

    /** This reply, without a delay. */
    default CompletionStage<AdminReply> now() {
      return CompletableFuture.completedFuture(this);
    }

    /** The outcome of a command to the registry. */
    static AdminReply of(Optional<RegistryReply> reply) {
      return reply.map(known -> switch (known) {
        case RegistryReply.Accepted _ -> new Done();
        case RegistryReply.NotApplied _ -> NO_META_LEADER;
        case RegistryReply.Refused(var reason, var detail) -> switch (reason) {
          case NOT_FOUND -> new NotFound(detail);
          case CONFLICT -> new Conflict(detail);
          case INVALID -> new Invalid(detail);
        };
      }).orElseGet(() -> new OutcomeUnknown("the group meta did not reply in time; the change may still be made"));
    }
  }
}
