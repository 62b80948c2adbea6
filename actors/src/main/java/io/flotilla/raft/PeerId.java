package io.flotilla.raft;

import java.util.Comparator;
import java.util.Objects;

/**
 * One replica of a Raft group: {@code n1}, or {@code n1#17}. If a node leaves a group and returns, its new replica gets another number. For Raft
 * it is another server: the votes and acknowledgements of the former replica do not count for it. Ordered by node, then by number.
 *
 * @param node the id of the node that holds the replica
 * @param number distinguishes replicas of the same group on the same node; 0 if the cluster began with this replica
 */
public record PeerId(String node, long number) implements Comparable<PeerId> {
  /** The id of a witness ends with this. So every log says which voters are witnesses, and no replica can change its kind. */
  public static final String WITNESS_SUFFIX = ".witness";

  private static final Comparator<PeerId> ORDER = Comparator.comparing(PeerId::node).thenComparingLong(PeerId::number);

  public PeerId {
    Objects.requireNonNull(node);
  }

  /** The node's replica in a group that has existed since the cluster began. */
  public static PeerId of(String node) {
    return new PeerId(node, 0);
  }

  /** Whether the node with this id is a witness. Its replicas vote, but store no commands and never lead. */
  public static boolean isWitness(String node) {
    return node.endsWith(WITNESS_SUFFIX);
  }

  /** Whether this replica is on a witness. */
  public boolean isWitness() {
    return isWitness(node);
  }

  @Override
  public int compareTo(PeerId other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return number == 0 ? node : node + "#" + number;
  }
}
