package io.flotilla.raft;

import static io.flotilla.raft.Checks.check;

import java.util.ArrayList;
import java.util.List;

/**
 * What a leader knows about one follower (Figure 2: {@code nextIndex}, {@code matchIndex}), and how it sends to it.
 *
 * <ul>
 *   <li>Probing -> Replicating: an append was accepted.
 *   <li>Replicating, ReadingJournal -> Probing: an append was refused or not answered in time.
 *   <li>Replicating -> ReadingJournal: the log in memory does not reach back to {@code nextIndex}.
 *   <li>ReadingJournal -> Replicating: the log in memory reaches back again, and the follower has answered everything.
 *   <li>Any -> Snapshotting: the journal does not reach back either.
 *   <li>Snapshotting -> Replicating: the snapshot is installed.
 *   <li>Snapshotting -> Probing: the follower does not need the snapshot any more, because the log in memory reaches back to it.
 * </ul>
 *
 * @param matchIndex the follower has the leader's log on disk up to this index
 * @param nextIndex the next entry to send, always after {@code matchIndex}
 * @param acknowledgedRound the latest leadership confirmation that the follower answered
 * @param lastHeardNanos when the follower last answered anything
 * @param lastAdvancedNanos when {@code matchIndex} last rose, or when the leader last sent something to a follower that had answered everything.
 *     A long silence after that means that a message was lost
 * @param pace limits the unanswered bytes in every mode
 */
public record Progress(long matchIndex, long nextIndex, Mode mode, long acknowledgedRound, long lastHeardNanos,
    long lastAdvancedNanos, Pace pace, Trust trust) {

  /** Whether the follower still has the log up to {@code matchIndex}. {@link LostLogs} has the rules. */
  public sealed interface Trust {
    /** The leader's round when {@code matchIndex} last rose, or when the loss was noticed. */
    long round();

    record Intact(long round) implements Trust {}

    record Lost(long round, long sinceNanos) implements Trust {}
  }

  /** How the leader sends to a follower. */
  public sealed interface Mode {
    /** The leader does not know yet up to where the logs are equal. It sends one append at a time. */
    record Probing(boolean awaitingAnswer) implements Mode {}

    /**
     * The leader sends appends without waiting for answers, up to a limit.
     *
     * @param inFlightLastIndexes the last index of each append that has no answer yet
     */
    record Replicating(List<Long> inFlightLastIndexes) implements Mode {
      public Replicating {
        inFlightLastIndexes = List.copyOf(inFlightLastIndexes);
      }
    }

    /**
     * The leader sends entries from the journal, also without waiting for each answer.
     *
     * @param reading the next append is being read
     */
    record ReadingJournal(List<Long> inFlightLastIndexes, boolean reading) implements Mode {
      public ReadingJournal {
        inFlightLastIndexes = List.copyOf(inFlightLastIndexes);
      }
    }

    /** The leader sends a snapshot chunk by chunk. The chunk at {@code nextOffset} has been sent and not yet acknowledged. */
    record Snapshotting(long lastIncludedIndex, long nextOffset) implements Mode {}
  }

  public Progress {
    check(nextIndex > matchIndex, "nextIndex %d > matchIndex %d", nextIndex, matchIndex);
  }

  /** A follower about which a new leader knows nothing (Figure 2: {@code nextIndex} is the leader's last index plus one). */
  static Progress unknown(long nextIndex, long nowNanos) {
    return new Progress(0, nextIndex, new Mode.Probing(false), 0, nowNanos, nowNanos, Pace.FIRST, new Trust.Intact(RaftMessage.NO_ROUND));
  }

  /** Whether the follower has unanswered appends in normal replication. */
  boolean hasAppendsUnderWay() {
    return mode instanceof Mode.Replicating(var inFlight) && !inFlight.isEmpty();
  }

  private Progress withMode(Mode newMode) {
    return new Progress(matchIndex, nextIndex, newMode, acknowledgedRound, lastHeardNanos, lastAdvancedNanos, pace, trust);
  }

  private Progress withNextIndex(long index) {
    return new Progress(matchIndex, index, mode, acknowledgedRound, lastHeardNanos, lastAdvancedNanos, pace, trust);
  }

  private Progress withLastAdvanced(long nowNanos) {
    return new Progress(matchIndex, nextIndex, mode, acknowledgedRound, lastHeardNanos, nowNanos, pace, trust);
  }

  Progress withPace(Pace newPace) {
    return new Progress(matchIndex, nextIndex, mode, acknowledgedRound, lastHeardNanos, lastAdvancedNanos, newPace, trust);
  }

  /** Up to which index the leader may rely on the follower's log. */
  long heldIndex() {
    return trust instanceof Trust.Lost ? 0 : matchIndex;
  }

  Progress withTrust(Trust newTrust) {
    return new Progress(matchIndex, nextIndex, mode, acknowledgedRound, lastHeardNanos, lastAdvancedNanos, pace, newTrust);
  }

  /** The follower answered, which confirms the leadership of this term as of {@code round}. */
  Progress heard(long round, long nowNanos) {
    return new Progress(matchIndex, nextIndex, mode, Math.max(acknowledgedRound, round), nowNanos, lastAdvancedNanos, pace, trust);
  }

  /** The follower holds the log at least up to {@code index}. Answers may arrive late and out of order. */
  Progress matched(long index, long nowNanos) {
    long match = Math.max(matchIndex, index);
    Mode next = switch (mode) {
      case Mode.Probing probing -> index >= nextIndex - 1 ? new Mode.Replicating(List.of()) : probing;
      case Mode.Replicating(var inFlight) -> new Mode.Replicating(after(match, inFlight));
      // If nextIndex moves, the end of the read is ignored as outdated. The leader must not wait for it.
      case Mode.ReadingJournal(var inFlight, var reading) -> new Mode.ReadingJournal(after(match, inFlight), reading && match < nextIndex);
      case Mode.Snapshotting snapshotting ->
        index >= snapshotting.lastIncludedIndex ? new Mode.Replicating(List.of()) : snapshotting;
    };
    return new Progress(match, Math.max(nextIndex, match + 1), next, acknowledgedRound, lastHeardNanos,
        match > matchIndex ? nowNanos : lastAdvancedNanos, pace, trust);
  }

  private static List<Long> after(long match, List<Long> inFlight) {
    List<Long> left = new ArrayList<>();
    for (Long lastIndex : inFlight) {
      if (lastIndex > match) {
        left.add(lastIndex);
      }
    }
    return left;
  }

  /** Searches again for where the logs meet, starting at {@code index}. */
  Progress probing(long index) {
    return withNextIndex(Math.max(index, matchIndex + 1)).withMode(new Mode.Probing(false)).withPace(pace.withoutFlights());
  }

  /** Entries up to {@code lastIndex} were sent; {@code lastIndex} is {@code nextIndex - 1} if there were none. */
  Progress sent(long lastIndex, long nowNanos) {
    return switch (mode) {
      case Mode.Probing _ -> withMode(new Mode.Probing(true)).withLastAdvanced(nowNanos);
      case Mode.Replicating(var inFlight) -> withNextIndex(lastIndex + 1).withMode(new Mode.Replicating(with(lastIndex, inFlight)))
          .withLastAdvanced(inFlight.isEmpty() ? nowNanos : lastAdvancedNanos);
      case Mode.ReadingJournal(var inFlight, _) ->
        withNextIndex(lastIndex + 1).withMode(new Mode.ReadingJournal(with(lastIndex, inFlight), false)).withLastAdvanced(nowNanos);
      case Mode.Snapshotting _ -> throw new IllegalStateException("appends must not be sent during a snapshot transfer: " + this);
    };
  }

  private static List<Long> with(long lastIndex, List<Long> inFlight) {
    List<Long> more = new ArrayList<>(inFlight);
    more.add(lastIndex);
    return more;
  }

  /** The next append is being read from the journal. */
  Progress reading(long nowNanos) {
    List<Long> inFlight = mode instanceof Mode.ReadingJournal(var known, _) ? known : List.of();
    return withMode(new Mode.ReadingJournal(inFlight, true)).withLastAdvanced(nowNanos);
  }

  /** The log in memory reaches back to the follower's position again. */
  Progress replicating() {
    return withMode(new Mode.Replicating(List.of()));
  }

  /** The chunk at {@code offset} of that snapshot was sent. */
  Progress sentChunk(long lastIncludedIndex, long offset, long nowNanos) {
    return withMode(new Mode.Snapshotting(lastIncludedIndex, offset)).withLastAdvanced(nowNanos).withPace(pace.withoutFlights());
  }
}
