package io.flotilla.cluster.placement;

import io.flotilla.raft.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which nodes a group needs in order to accept more data. It follows Raft's {@code CommandFilter}: the leader needs room in its store,
 * and a majority needs room on its disks. {@link Tolerance} says which nodes the group needs in order to work at all.
 *
 * @param halves the nodes of its voters; two sets in joint consensus
 * @param answering the voters that answer the leader, even if they lag
 * @param fullDisks nodes, like {@code fullStores}
 */
public record RoomTolerance(List<Set<String>> halves, Set<String> answering, Optional<String> leader, Set<String> fullDisks,
    Set<String> fullStores) {
  /** A group that already refuses data needs no node for it. Otherwise no node could be restarted with more room. */
  public boolean needs(String node) {
    boolean acceptsData = isMajority(this::hasRoom) && leader.filter(fullStores::contains).isEmpty();
    return acceptsData && (needsDiskOf(node) || needsStoreOf(node));
  }

  /** A witness does not make up for a full leader, and each full voter may become the leader. */
  private boolean needsDiskOf(String node) {
    boolean countsWitness = dataVoters().noneMatch(fullDisks::contains);
    return hasRoom(node) && halves.stream().flatMap(Set::stream).anyMatch(fullDisks::contains)
        && !isMajority(voter -> !voter.equals(node) && hasRoom(voter) && (countsWitness || !PeerId.isWitness(voter)));
  }

  /** Any voter may win the election after the leader's stop. */
  private boolean needsStoreOf(String node) {
    return leader.equals(Optional.of(node)) && dataVoters().anyMatch(fullStores::contains);
  }

  private Stream<String> dataVoters() {
    return answering.stream().filter(voter -> !PeerId.isWitness(voter));
  }

  private boolean hasRoom(String voter) {
    return answering.contains(voter) && !fullDisks.contains(voter);
  }

  private boolean isMajority(Predicate<String> counts) {
    return halves.stream().allMatch(half -> half.isEmpty() || 2 * half.stream().filter(counts).count() > half.size());
  }
}
