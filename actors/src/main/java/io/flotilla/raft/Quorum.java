package io.flotilla.raft;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Decides what a quorum is. All decisions of the core use this class. A joint membership needs a quorum of each half (§6).
 *
 * <p>A majority is always a quorum. If exactly half of the voters are declared lost, all the others together are one too. They
 * share a voter with every majority, which is all that Raft's proofs need (decision 0108).
 */
public final class Quorum {
  private Quorum() {}

  /** Whether a majority satisfies {@code granted}. */
  public static boolean has(Membership membership, Predicate<PeerId> granted) {
    return has(membership, Set.of(), granted);
  }

  /** Whether a quorum satisfies {@code granted}. */
  public static boolean has(Membership membership, Set<String> lostNodes, Predicate<PeerId> granted) {
    return quorumOf(membership.voters(), lostNodes, granted)
        && (!membership.isJoint() || quorumOf(membership.outgoing(), lostNodes, granted));
  }

  /**
   * The greatest value that a quorum has reached. If the values are {@code matchIndex}, this is what a majority has stored (§5.3).
   *
   * @param value the value of each voter; not called for learners
   */
  public static long reached(Membership membership, Set<String> lostNodes, ToLongFunction<PeerId> value) {
    long incoming = quorumReaches(membership.voters(), lostNodes, value);
    return membership.isJoint() ? Math.min(incoming, quorumReaches(membership.outgoing(), lostNodes, value)) : incoming;
  }

  private static boolean quorumOf(SortedSet<PeerId> voters, Set<String> lostNodes, Predicate<PeerId> granted) {
    List<PeerId> half = survivingHalf(voters, lostNodes);
    return majorityOf(voters, granted) || (!half.isEmpty() && half.stream().allMatch(granted));
  }

  private static long quorumReaches(SortedSet<PeerId> voters, Set<String> lostNodes, ToLongFunction<PeerId> value) {
    List<PeerId> half = survivingHalf(voters, lostNodes);
    long byHalf = half.isEmpty() ? 0 : half.stream().mapToLong(value).min().orElseThrow();
    return Math.max(majorityReaches(voters, value), byHalf);
  }

  /** The voters that are not lost. Empty unless they are exactly half. */
  private static List<PeerId> survivingHalf(SortedSet<PeerId> voters, Set<String> lostNodes) {
    if (lostNodes.isEmpty()) {
      return List.of();
    }
    List<PeerId> survivors = voters.stream().filter(voter -> !lostNodes.contains(voter.node())).toList();
    return 2 * survivors.size() == voters.size() ? survivors : List.of();
  }

  private static boolean majorityOf(SortedSet<PeerId> voters, Predicate<PeerId> granted) {
    int count = 0;
    for (PeerId voter : voters) {
      count += granted.test(voter) ? 1 : 0;
    }
    return count > voters.size() / 2;
  }

  private static long majorityReaches(SortedSet<PeerId> voters, ToLongFunction<PeerId> value) {
    if (voters.isEmpty()) {
      return 0;
    }
    long[] values = new long[voters.size()];
    int position = 0;
    for (PeerId voter : voters) {
      values[position++] = value.applyAsLong(voter);
    }
    Arrays.sort(values);
    return values[(values.length - 1) / 2];
  }
}
