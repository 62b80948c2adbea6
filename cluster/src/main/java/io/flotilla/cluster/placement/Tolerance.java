package io.flotilla.cluster.placement;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Which nodes a group can lose now.
 *
 * @param halves the nodes of its voters; two sets in joint consensus
 * @param upToDate the nodes whose replicas answer and have caught up
 * @param irreplaceable its leader, while the witness may refuse every successor
 */
public record Tolerance(String group, List<Set<String>> halves, Set<String> upToDate, Optional<String> irreplaceable) {
  /** Whether the node is a voter, and the group has no leader or no majority of up-to-date voters without it. */
  public boolean needs(String node) {
    return irreplaceable.equals(Optional.of(node)) || halves.stream().anyMatch(half -> half.contains(node)
        && 2 * half.stream().filter(voter -> !voter.equals(node) && upToDate.contains(voter)).count() <= half.size());
  }
}
