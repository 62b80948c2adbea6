package io.flotilla.cluster.upgrade;

import io.flotilla.cluster.registry.Registry;
import io.flotilla.codec.Level;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * How far a cluster is upgraded.
 *
 * @param nodes by id. Empty for a node that does not answer
 * @param groups the level of each group. Empty for a group that does not answer
 */
public record UpgradeStatus(SortedMap<String, Optional<NodeVersion>> nodes, SortedMap<String, Optional<Integer>> groups) {
  private static final String FINISH = "run: flotilla upgrade finish";

  /** The cluster's level, which is that of {@code meta}. */
  public Optional<Integer> level() {
    return groups.getOrDefault(Registry.META, Optional.empty());
  }

  /** Whether all groups have this program's highest level. */
  public boolean isFinished() {
    return !groups.isEmpty() && groupsBelowHighest().isEmpty();
  }

  List<String> groupsBelowHighest() {
    return groups.keySet().stream().filter(group -> groups.get(group).orElse(0) < Level.HIGHEST).toList();
  }

  /** What the operator must do next. Empty if the upgrade is finished. */
  public Optional<String> nextStep() {
    if (isFinished()) {
      return Optional.empty();
    }
    if (level().orElse(0) >= Level.HIGHEST) {
      return Optional.of(describeWaiting(groupsBelowHighest(), Level.HIGHEST));
    }
    boolean hasBegun = nodes.values().stream().flatMap(Optional::stream).anyMatch(node -> node.folderLevel() >= Level.HIGHEST);
    return obstacle(nodes, Level.HIGHEST).or(() -> Optional.of(hasBegun ? "the last step has begun, so no node can go back; " + FINISH : FINISH));
  }

  static String describeWaiting(List<String> groups, int level) {
    return "%s will be raised to level %d as soon as a leader responds".formatted(String.join(", ", groups), level);
  }

  /** Why these nodes cannot reach the level. */
  static Optional<String> obstacle(SortedMap<String, Optional<NodeVersion>> nodes, int level) {
    List<String> obstacles = nodes.keySet().stream().flatMap(id -> obstacle(id, nodes.get(id), level).stream()).toList();
    return obstacles.isEmpty() ? Optional.empty() : Optional.of(String.join(". ", obstacles));
  }

  private static Optional<String> obstacle(String id, Optional<NodeVersion> node, int level) {
    // A drain needs the services' answers, so it does not work below the floor.
    String otherWay = level > Level.FLOOR ? ", or drain and remove it" : "";
    if (node.isEmpty()) {
      return Optional.of(id + " does not respond; start it with this version (if its data is lost, with an empty folder)" + otherWay);
    }
    if (node.get().highestLevel() < level) {
      return Optional.of(id + " runs an older version; upgrade it" + otherWay);
    }
    return node.get().hasClusterId() ? Optional.empty()
        : Optional.of(id + " has not learned the cluster's id yet; try again, or see its /readyz");
  }
}
