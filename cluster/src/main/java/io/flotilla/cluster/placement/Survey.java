package io.flotilla.cluster.placement;

import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.cluster.registry.Members;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.cluster.sharding.ShardLoad;
import io.flotilla.raft.PeerId;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Everything that a plan depends on. Immutable.
 *
 * @param reports by node, for the nodes that answer
 * @param silences by node, how long the other nodes have not answered
 * @param endedPauses the paused nodes whose time is up
 * @param loads by shard, for the shards that were measured. The operations are averages over about a minute
 * @param calmShards the shards that have had little load for a long time
 */
public record Survey(PlacementSettings settings, Registry registry, SortedMap<String, NodeReport> reports, SortedMap<String, Duration> silences,
    SortedSet<String> endedPauses, SortedMap<String, ShardLoad> loads, SortedSet<String> calmShards) {
  public Survey withRegistry(Registry other) {
    return new Survey(settings, other, reports, silences, endedPauses, loads, calmShards);
  }

  /** A survey that is small enough for a message. */
  public Survey withoutLoads() {
    return new Survey(settings, registry, reports, silences, endedPauses, new TreeMap<>(), new TreeSet<>());
  }

  public boolean isBalancing() {
    return registry.balancing().orElse(settings.balance());
  }

  // Nodes

  boolean answers(String node) {
    return reports.containsKey(node);
  }

  boolean isStalled(String node) {
    return answers(node) && Probation.isStalled(reports.get(node));
  }

  Duration silenceOf(String node) {
    return silences.getOrDefault(node, Duration.ZERO);
  }

  /** False for an unknown node. A founder has replicas before it has registered itself. */
  public boolean isIn(String node, NodeState state) {
    return registry.nodes().containsKey(node) && registry.nodes().get(node).state() == state;
  }

  /** Whether the node's replicas must go elsewhere. */
  boolean mustBeEmptied(String node) {
    return isIn(node, NodeState.DRAINING) || isIn(node, NodeState.LOST);
  }

  /** The nodes that may get replicas, ordered by id. */
  List<String> usableNodes() {
    return reports.keySet().stream().filter(node -> isIn(node, NodeState.ACTIVE)).toList();
  }

  /** The nodes that may also get data and leaderships. */
  List<String> usableDataNodes() {
    return usableNodes().stream().filter(node -> !PeerId.isWitness(node)).toList();
  }

  String zoneOf(String node) {
    return registry.nodes().containsKey(node) ? registry.nodes().get(node).zone() : "";
  }

  /** The state for operators: {@code active}, {@code silent}, {@code paused}, {@code draining}, {@code drained} or {@code lost}. */
  public String labelOf(NodeEntry node, boolean isReachable, ChunkSurvey chunks) {
    if (node.state() == NodeState.DRAINING && registry.groupsOn(node.id()).isEmpty() && chunks.remainderOn(node.id()).isEmpty()) {
      return "drained";
    }
    return node.state() == NodeState.ACTIVE && !isReachable ? "silent" : node.state().label();
  }

  // Groups

  /** Whether the node is known to lack the group's state machine. False for a silent node. A witness needs none. */
  boolean lacksCode(String groupId, String node) {
    return GroupKinds.isOfService(groupId) && answers(node) && !PeerId.isWitness(node)
        && !reports.get(node).replicas().containsKey(GroupKinds.firstGroupOf(GroupKinds.of(groupId)));
  }

  /** Whether the node answers, and has the group's state machine. */
  public boolean canRun(String groupId, String node) {
    return answers(node) && !lacksCode(groupId, node);
  }

  Collection<GroupEntry> groups() {
    return registry.groups().values();
  }

  Optional<NodeReport.Replica> replica(GroupEntry group, String node) {
    return Optional.ofNullable(reports.get(node)).map(report -> report.replicas().get(group.id()));
  }

  boolean hasCaughtUp(GroupEntry group, String node) {
    return replica(group, node).filter(NodeReport.Replica::hasCaughtUp).isPresent();
  }

  /** The node that leads in the highest term. A deposed leader may still report that it leads. */
  public Optional<String> leaderOf(GroupEntry group) {
    return group.replicas().keySet().stream().filter(node -> replica(group, node).filter(NodeReport.Replica::leads).isPresent())
        .max(Comparator.comparingLong(node -> replica(group, node).orElseThrow().term()));
  }

  /** Whether the node is silent or stalled, or has lost its replica of the group. False for a working node that is not a member. */
  boolean hasFailed(GroupEntry group, String node) {
    return !answers(node) || isStalled(node)
        || (group.replicas().containsKey(node) && !group.replicas().get(node).folderId().equals(registry.nodes().get(node).folderId()));
  }

  boolean hasMajority(GroupEntry group, Members members) {
    return 2 * members.voters().stream().filter(node -> !hasFailed(group, node)).count() > members.voters().size();
  }

  long sizeBytesOf(GroupEntry group) {
    return group.replicas().keySet().stream().flatMap(node -> replica(group, node).stream()).mapToLong(NodeReport.Replica::sizeBytes).max().orElse(0);
  }

  /** The nodes that could have a replica of the group, including those that are silent or lost. */
  List<String> candidatesFor(String groupId) {
    return registry.currentNodes().stream().filter(node -> node.state() != NodeState.DRAINING).map(NodeEntry::id)
        .filter(node -> !lacksCode(groupId, node)).toList();
  }

  long liveVoters(GroupEntry group) {
    return group.inForce().voters().stream().filter(node -> hasCaughtUp(group, node)).count();
  }

  public boolean isUnderreplicated(GroupEntry group) {
    int wanted = VoterCounts.wantedBy(this, group).total();
    return liveVoters(group) < Math.min(wanted, Math.max(group.inForce().voters().size(), settings.replicationFactor()));
  }

  /** How much more the group can take: the least that one of its data nodes has free. */
  public long roomOf(GroupEntry group) {
    return group.replicas().keySet().stream().filter(node -> answers(node) && !PeerId.isWitness(node))
        .mapToLong(node -> reports.get(node).freeBytes()).min().orElse(Long.MAX_VALUE);
  }

  // Shards

  Optional<ShardLoad> loadOf(Shard shard) {
    return Optional.ofNullable(loads.get(shard.id()));
  }

  long shardBytes(Shard shard) {
    return loadOf(shard).map(ShardLoad::sizeBytes).orElse(0L);
  }

  long operationsPerSecond(Shard shard) {
    return loadOf(shard).map(ShardLoad::operationsPerSecond).orElse(0L);
  }
}
