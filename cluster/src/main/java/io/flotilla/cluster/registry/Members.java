package io.flotilla.cluster.registry;

import io.flotilla.raft.PeerId;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The members of a group, by node id.
 *
 * @param voters nodes that vote
 * @param learners nodes that only hold a copy. A node cannot be both voter and learner
 */
public record Members(SortedSet<String> voters, SortedSet<String> learners) {
  public static final Members NONE = new Members(new TreeSet<>(), new TreeSet<>());

  public Members {
    voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
    learners = Collections.unmodifiableSortedSet(new TreeSet<>(learners));
  }

  public static Members ofVoters(Collection<String> voters) {
    return new Members(new TreeSet<>(voters), new TreeSet<>());
  }

  public static Members of(Collection<String> voters, Collection<String> learners) {
    return new Members(new TreeSet<>(voters), new TreeSet<>(learners));
  }

  /** Voters and learners. */
  public SortedSet<String> all() {
    SortedSet<String> all = new TreeSet<>(voters);
    all.addAll(learners);
    return all;
  }

  /** Nodes that are in both sets, which is invalid. */
  List<String> namedTwice() {
    return voters.stream().filter(id -> learners.contains(id)).toList();
  }

  /** Which rule for witnesses these members break, if any. */
  public Optional<String> witnessProblem() {
    List<String> witnesses = all().stream().filter(PeerId::isWitness).toList();
    if (witnesses.isEmpty()) {
      return Optional.empty();
    }
    if (witnesses.size() > 1) {
      return Optional.of("%s are witnesses, but a group can have at most one".formatted(witnesses));
    }
    String witness = witnesses.getFirst();
    if (learners.contains(witness)) {
      return Optional.of("%s cannot be a learner: a witness stores no data, so it must be a voter".formatted(witness));
    }
    int dataVoters = voters.size() - 1;
    return dataVoters >= 2 ? Optional.empty()
        : Optional.of("%s is a witness, so at least 2 other voters must store the data, not %d".formatted(witness, dataVoters));
  }

  @Override
  public String toString() {
    return learners.isEmpty() ? "voters " + voters : "voters %s, learners %s".formatted(voters, learners);
  }
}
