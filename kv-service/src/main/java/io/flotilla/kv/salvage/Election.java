package io.flotilla.kv.salvage;

import io.flotilla.raft.EntryLog;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.Quorum;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The replica of a group with the most up-to-date log (Raft §5.4.1). A replica that was removed or replaced takes part
 * too. Its log is one of the same group, and may be the only one that is left. A witness only votes.
 *
 * @param hasMajority whether the replicas that are left would elect it. Then its log has every committed entry
 */
public record Election(Replica winner, long lastIndex, boolean hasMajority) {
  private static final Comparator<Candidate> UP_TO_DATE = Comparator
      .<Candidate>comparingLong(candidate -> candidate.log.lastTerm())
      .thenComparingLong(candidate -> candidate.log.lastIndex());

  /** Replays the winner's log. */
  interface Replay<T> {
    T of(Election election) throws IOException;
  }

  private record Candidate(Replica replica, EntryLog log) {}

  /**
   * Replays the best of a group's replicas that can be read. Empty if there is none.
   *
   * @param damage gets a sentence about each replica that cannot be read
   */
  static <T> Optional<T> replayBest(List<Replica> replicas, Replay<T> replay, Consumer<String> damage) {
    List<Candidate> left = candidates(replicas, damage);
    List<Candidate> witnesses = left.stream().filter(candidate -> candidate.replica.peer().isWitness()).toList();
    left.removeAll(witnesses);
    for (; !left.isEmpty(); left.removeFirst()) {
      Election election = among(left, witnesses);
      if (election.lastIndex == 0 && !election.hasMajority) {
        break; // A new replica has received nothing yet. Its first state would pass for a group without keys.
      }
      try {
        return Optional.of(replay.of(election));
      } catch (IOException e) {
        damage.accept(describe(election.winner, e));
      }
    }
    return Optional.empty();
  }

  /** The best one comes first. */
  private static List<Candidate> candidates(List<Replica> replicas, Consumer<String> damage) {
    List<Candidate> candidates = new ArrayList<>();
    for (Replica replica : replicas) {
      try {
        candidates.add(new Candidate(replica, replica.logEnd()));
      } catch (IOException e) {
        damage.accept(describe(replica, e));
      }
    }
    candidates.sort(UP_TO_DATE.reversed());
    return candidates;
  }

  /** The latest membership in the winner's log decides (§6). It tells a replica from a former one on the same node. */
  private static Election among(List<Candidate> candidates, List<Candidate> witnesses) {
    Candidate best = candidates.getFirst();
    // A witness with a newer log shows that a lost leader went on alone.
    Stream<Candidate> agreeing = witnesses.stream().filter(witness -> UP_TO_DATE.compare(witness, best) <= 0);
    List<PeerId> voters = Stream.concat(candidates.stream(), agreeing)
        .map(Candidate::replica).filter(Replica::isIntact).map(Replica::peer).toList();
    return new Election(best.replica, best.log.lastIndex(), Quorum.has(best.log.membership(), voters::contains));
  }

  private static String describe(Replica replica, IOException failure) {
    return "The replica of %s in %s cannot be read: %s".formatted(replica.group().name(), replica.place(),
        failure.getMessage());
  }
}
