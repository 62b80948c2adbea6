package io.flotilla.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads that wait until a majority confirms the leadership (§8). One round serves all reads that arrived before it started.
 *
 * @param round the latest round. Heartbeats and appends carry its number
 * @param roundStartedNanos when that round started
 * @param confirmedNanos when the latest round that a majority answered started. The lease is counted from there
 * @param quickestNanos the shortest time that a round of this term has taken, which is about one round trip
 * @param open the rounds that are not confirmed yet, the oldest first. A round without reads is replaced by the next one
 * @param waiting the reads for the next round
 * @param held the reads that are confirmed, and wait for the commit of an offer
 * @param leaseForfeited a successor was told to campaign despite the lease, so there are no lease reads for the rest of the term (thesis
 *     §6.4.1)
 */
public record ReadRounds(long round, long roundStartedNanos, Optional<Long> confirmedNanos, long quickestNanos, List<Round> open,
    List<Pending> waiting, List<Pending> held, boolean leaseForfeited) {
  /** A read of the leader itself, or of a follower. */
  public record Reader(PeerId replica, long readId) {}

  /** {@code offeredIndex} is the highest offer at the read's arrival. No client can have seen a later offer before the read. */
  public record Pending(Reader reader, long offeredIndex) {}

  public record Round(long number, long startedNanos, List<Pending> readers) {}

  static final ReadRounds NONE = new ReadRounds(0, 0, Optional.empty(), Long.MAX_VALUE, List.of(), List.of(), List.of(), false);

  private static final long NANOS_PER_ROUND = 1_000_000;
  private static final int MAX_OPEN_ROUNDS = 32;

  public ReadRounds {
    open = List.copyOf(open);
    waiting = List.copyOf(waiting);
    held = List.copyOf(held);
  }

  /** Whether reads wait for a round that has started. */
  public boolean isServing() {
    return !open.isEmpty() && !open.getFirst().readers().isEmpty();
  }

  /**
   * Each millisecond of a round trip allows one more round at a time. So across zones a read need not wait for the round of
   * another read, and on a fast network the batches stay large. If a burst has used up these rounds, another one may start
   * each millisecond. Otherwise all later reads would wait until the burst is answered.
   */
  boolean hasRoom(long nowNanos) {
    long more = quickestNanos == Long.MAX_VALUE ? 0 : quickestNanos / NANOS_PER_ROUND;
    boolean isDue = more > 0 && nowNanos - roundStartedNanos >= NANOS_PER_ROUND;
    return !isServing() || (open.size() < MAX_OPEN_ROUNDS && (open.size() <= more || isDue));
  }

  /** All reads that have no answer yet. */
  List<Reader> readers() {
    return Stream.concat(open.stream().map(Round::readers), Stream.of(waiting, held)).flatMap(List::stream).map(Pending::reader).toList();
  }

  ReadRounds withWaiting(Pending read) {
    List<Pending> more = new ArrayList<>(waiting);
    more.add(read);
    return new ReadRounds(round, roundStartedNanos, confirmedNanos, quickestNanos, open, more, held, leaseForfeited);
  }

  /** Starts the next round. It serves the waiting reads if {@code serves}. */
  ReadRounds next(boolean serves, long nowNanos) {
    List<Round> rounds = new ArrayList<>(isServing() ? open : List.of());
    rounds.add(new Round(round + 1, nowNanos, serves ? waiting : List.of()));
    return new ReadRounds(round + 1, nowNanos, confirmedNanos, quickestNanos, rounds, serves ? List.of() : waiting, held, leaseForfeited);
  }

  /** A majority has answered the oldest open round. A leader that confirms it alone learns nothing about the network. */
  ReadRounds confirmed(long nowNanos) {
    long startedNanos = open.getFirst().startedNanos();
    long quickest = nowNanos > startedNanos ? Math.min(quickestNanos, nowNanos - startedNanos) : quickestNanos;
    return new ReadRounds(round, roundStartedNanos, Optional.of(startedNanos), quickest, open.subList(1, open.size()), waiting,
        held, leaseForfeited);
  }

  ReadRounds withHeld(List<Pending> reads) {
    return new ReadRounds(round, roundStartedNanos, confirmedNanos, quickestNanos, open, waiting, reads, leaseForfeited);
  }

  ReadRounds withoutLease() {
    return new ReadRounds(round, roundStartedNanos, confirmedNanos, quickestNanos, open, waiting, held, true);
  }
}
