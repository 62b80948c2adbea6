package io.flotilla.cluster.admin;

import io.flotilla.cluster.NodeAnswer;
import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.cluster.health.NodeCondition.Kind;
import io.flotilla.cluster.placement.ChunkSurvey;
import io.flotilla.cluster.placement.ChunkTolerance;
import io.flotilla.cluster.placement.RoomTolerance;
import io.flotilla.cluster.placement.Tolerance;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.raft.PeerId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Which nodes the writes of each group need, by what its replicas and all nodes report. Pure.
 *
 * @param answers the conditions of each current node
 */
record WriteNeeds(Registry registry, List<PolledGroup> groups, Map<String, NodeAnswer<List<NodeCondition>>> answers, ChunkSurvey chunks) {
  record PolledGroup(Tolerance majority, Set<String> running, Optional<String> leader) {}

  /** By node, the ids of the groups that need it. */
  Map<String, List<String>> groupsByNode() {
    Set<String> stopping = nodesWith(Kind.STOPPING);
    Set<String> fullDisks = nodesWith(Kind.FULL_DISK);
    Set<String> fullStores = nodesWith(Kind.FULL_STORE);
    ChunkTolerance files = chunkTolerance();
    Map<String, List<String>> needing = answers.keySet().stream().collect(Collectors.toMap(node -> node, _ -> new ArrayList<>()));
    for (PolledGroup group : groups) {
      Tolerance majority = group.majority.without(stopping);
      RoomTolerance room = new RoomTolerance(majority.halves(), answeringVotersOf(group), group.leader, fullDisks, fullStores);
      boolean hasChunks = majority.group().equals(ChunkTolerance.GROUP);
      needing.forEach((node, ids) -> {
        if (majority.needs(node) || room.needs(node) || (hasChunks && mayNeedForChunks(group, files, node))) {
          ids.add(majority.group());
        }
      });
    }
    return needing;
  }

  /** Without a survey, any working data node may be one of the last with room. Without a leader, no chunk is written anyway. */
  private boolean mayNeedForChunks(PolledGroup group, ChunkTolerance files, String node) {
    if (chunks.isKnown()) {
      return files.needs(node);
    }
    return group.leader.isPresent() && !PeerId.isWitness(node) && !files.absent().contains(node) && !files.retired().contains(node);
  }

  /** A stalled replica falls silent once it lacks an entry. */
  private Set<String> answeringVotersOf(PolledGroup group) {
    Set<String> voters = new HashSet<>(group.running);
    voters.removeAll(nodesWith(condition -> condition.stalls(group.majority.group())));
    return voters;
  }

  private ChunkTolerance chunkTolerance() {
    Set<String> retired = registry.nodes().values().stream()
        .filter(node -> node.state() == NodeState.DRAINING || node.state() == NodeState.REMOVED)
        .map(NodeEntry::id).collect(Collectors.toSet());
    Set<String> absent = new HashSet<>(nodesWith(Kind.STALLED_DISK));
    absent.addAll(nodesWith(Kind.STALLED_FILES_DISK));
    answers.keySet().stream().filter(node -> answers.get(node).isSilent()).forEach(absent::add);
    return new ChunkTolerance(chunks, retired, absent);
  }

  private Set<String> nodesWith(Kind kind) {
    return nodesWith(condition -> condition.kind() == kind);
  }

  private Set<String> nodesWith(Predicate<NodeCondition> wanted) {
    return answers.keySet().stream().filter(node -> answers.get(node).orElse(List.of()).stream().anyMatch(wanted))
        .collect(Collectors.toSet());
  }
}
