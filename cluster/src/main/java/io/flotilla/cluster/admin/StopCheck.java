package io.flotilla.cluster.admin;

import io.flotilla.cluster.admin.ClusterAdmin.NodeView;
import io.flotilla.cluster.health.NodeCondition.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Says whether a node may stop now. {@code status}, {@code ok-to-stop} and {@code prepare-stop} all get their answer from here. Pure. */
public record StopCheck(List<NodeView> nodes) {
  /** The reasons for a no, as sentences. Empty if the node may stop. */
  public List<String> obstaclesTo(NodeView own) {
    List<String> obstacles = new ArrayList<>();
    List<String> groups = own.neededBy().stream().filter(group -> !isDisabled(own, group)).toList();
    if (!groups.isEmpty()) {
      obstacles.add("%s is needed for writes to %s.".formatted(own.id(), String.join(", ", groups)));
    }
    // The groups do not tell everything: two nodes may have the only copies of a chunk, and a witness has no registers.
    if (isUp(own) && !has(own, Kind.STALLED_DISK)) {
      for (NodeView other : nodes) {
        if (!other.id().equals(own.id()) && !other.groups().isEmpty()) {
          absenceOf(other, own).ifPresent(absence -> obstacles.add("%s must not stop while %s %s.".formatted(own.id(), other.id(), absence)));
        }
      }
    }
    return obstacles;
  }

  public Optional<NodeView> find(String id) {
    return nodes.stream().filter(node -> node.id().equals(id)).findFirst();
  }

  public SortedMap<String, List<String>> obstaclesByNode() {
    SortedMap<String, List<String>> all = new TreeMap<>();
    nodes.forEach(node -> all.put(node.id(), obstaclesTo(node)));
    return all;
  }

  private static boolean isUp(NodeView node) {
    return node.state().equals(NodeView.UP);
  }

  /** Such a replica is of no use to its group, and a restart may be the cure. */
  private static boolean isDisabled(NodeView node, String group) {
    return has(node, Kind.STALLED_DISK) || node.conditions().stream().anyMatch(condition ->
        condition.group().equals(Optional.of(group)) && (condition.is(Kind.STALLED_STATE_MACHINE) || condition.is(Kind.QUARANTINED_REPLICA)));
  }

  private static Optional<String> absenceOf(NodeView other, NodeView own) {
    if (!isUp(other)) {
      return Optional.of("is down");
    }
    if (has(other, Kind.STOPPING)) {
      return Optional.of("is stopping");
    }
    boolean lacksChunks = has(other, Kind.STALLED_FILES_DISK) && !has(own, Kind.STALLED_FILES_DISK);
    return lacksChunks || has(other, Kind.STALLED_DISK) ? Optional.of("has a stalled disk") : Optional.empty();
  }

  private static boolean has(NodeView node, Kind kind) {
    return node.conditions().stream().anyMatch(condition -> condition.is(kind));
  }
}
