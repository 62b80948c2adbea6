package io.flotilla.cluster.placement;

import io.flotilla.cluster.registry.GroupEntry;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which nodes a group can lose now.
 *
 * @param halves the nodes of its voters; two sets in joint consensus
 * @param upToDate the nodes whose replicas answer and have caught up
 * @param irreplaceable its leader, while the witness may refuse every successor
 */
public record Tolerance(String group, List<Set<String>> halves, Set<String> upToDate, Optional<String> irreplaceable) {
  /** As far as the planner knows. Its reports show neither joint consensus nor the state of a witness. */
  public static Tolerance of(Survey survey, GroupEntry group) {
    Set<String> voters = group.inForce().voters();
    Set<String> upToDate = voters.stream().filter(node -> survey.hasCaughtUp(group, node)).collect(Collectors.toSet());
    return new Tolerance(group.id(), List.of(voters), upToDate, Optional.empty());
  }

  /** The same group once these nodes are gone. */
  public Tolerance without(Set<String> nodes) {
    return new Tolerance(group, halves, upToDate.stream().filter(node -> !nodes.contains(node)).collect(Collectors.toSet()), irreplaceable);
  }

  /** Whether the node is a voter, and the group has no leader or no majority of up-to-date voters without it. */
  public boolean needs(String node) {
    return irreplaceable.equals(Optional.of(node)) || halves.stream().anyMatch(half -> half.contains(node)
        && 2 * half.stream().filter(voter -> !voter.equals(node) && upToDate.contains(voter)).count() <= half.size());
  }
}
