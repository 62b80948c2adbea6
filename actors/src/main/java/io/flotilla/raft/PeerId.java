package io.flotilla.raft;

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

  /** Written out, because each message compares ids, and the generated method is slow until it is optimised. */
  @Override
  public boolean equals(Object other) {
    return other instanceof PeerId peer && number == peer.number && node.equals(peer.node);
  }

  @Override
  public int hashCode() {
    return 31 * node.hashCode() + Long.hashCode(number);
  }

  @Override
  public int compareTo(PeerId other) {
    int byNode = node.compareTo(other.node);
    return byNode == 0 ? Long.compare(number, other.number) : byNode;
  }

  @Override
  public String toString() {
    return number == 0 ? node : node + "#" + number;
  }
}
