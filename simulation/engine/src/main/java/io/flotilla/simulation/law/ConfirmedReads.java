package io.flotilla.simulation.law;

import io.flotilla.raft.Effect;
import io.flotilla.raft.Input;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.ReadRounds;
import io.flotilla.raft.ReadRounds.Reader;
import io.flotilla.raft.Role;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A leader serves a read only if a majority has confirmed its leadership since the read arrived. It must also have committed an entry of its own
 * term, because until then it may lack its predecessor's commit index (§8). A lease read may instead rely on a confirmation that was requested
 * less than a lease ago, unless the leader has told a successor to campaign (thesis §6.4.1).
 *
 * <p>The same holds for the read index that a follower gets. Its question must be of the leader's term, and counts as its confirmation.
 * Each read index covers all that the leader had committed or offered when the read arrived.
 *
 * <p>A confirmation stays valid if the membership changes later. A server that can win alone in C_new has received C_new from the leader after
 * the confirmation, so it waits before it campaigns.
 *
 * <p>Reads wait only until the current round ends, never for the next heartbeat. This law counts the answers itself, from the messages that were
 * sent.
 */
public final class ConfirmedReads implements Law {
  /** The rounds that a leader started in its term, and the answers to them. */
  private static final class Leadership {
    private final Map<Long, Long> askedNanos = new HashMap<>();
    private final Map<PeerId, Long> answered = new HashMap<>();
    private final Map<Reader, Asked> reads = new HashMap<>();
    private Optional<Long> confirmedNanos = Optional.empty();
    private long latestRound;
    private long offeredIndex;
    private boolean handingOver;
  }

  private record Term(PeerId leader, long term) {}

  /** {@code wasConfirmed}: by a lease at its arrival, or by a quorum before the leader held it back. */
  private record Asked(long round, long leastIndex, boolean wasConfirmed) {}

  private final Map<Term, Leadership> leaderships = new HashMap<>();

  @Override
  public void stepped(Stepped stepped) {
    Leadership own = of(stepped.peer(), stepped.after().currentTerm());
    if (stepped.before().role() instanceof Role.Leader && mayRenewLease(stepped)) {
      renewLease(stepped, own);
    }
    long leastIndex = Math.max(stepped.before().commitIndex(), own.offeredIndex);
    if (stepped.input() instanceof Input.Read read) {
      own.reads.put(new Reader(stepped.peer(), read.readId()),
          new Asked(own.latestRound, leastIndex, read.mode() == Input.ReadMode.LEASE && holdsLease(stepped, own)));
    } else if (stepped.input() instanceof Input.Received(RaftMessage.AskReadIndex ask) && ask.term() == stepped.before().currentTerm()) {
      Asked _ = own.reads.putIfAbsent(new Reader(ask.followerId(), ask.readId()), new Asked(own.latestRound, leastIndex, false));
    }
    for (Effect effect : stepped.step().effects()) {
      if (effect instanceof Effect.Send(var _, var message)) {
        own.offeredIndex = Math.max(own.offeredIndex, SoundOffers.offeredBy(message));
      }
      switch (effect) {
        case Effect.Send(var leader, RaftMessage.AppendAccepted accepted) ->
            of(leader, accepted.term()).answered.merge(stepped.peer(), accepted.round(), Math::max);
        case Effect.Send(var leader, RaftMessage.AppendRefused refused) when isAnswerToItsTerm(stepped, refused) ->
            of(leader, refused.term()).answered.merge(stepped.peer(), refused.round(), Math::max);
        case Effect.Send(var _, RaftMessage.AppendEntries append) -> {
          own.latestRound = Math.max(own.latestRound, append.round());
          Long _ = own.askedNanos.putIfAbsent(append.round(), stepped.nowNanos());
        }
        case Effect.Send(var _, RaftMessage.TimeoutNow _) -> own.handingOver = true;
        case Effect.ReadReady ready when stepped.before().role() instanceof Role.Leader ->
            ready.readIds().forEach(readId -> check(stepped, own, new Reader(stepped.peer(), readId), ready.readIndex()));
        case Effect.Send(var follower, RaftMessage.ReadIndex answer) ->
            check(stepped, own, new Reader(follower, answer.readId()), answer.readIndex());
        default -> { }
      }
    }
    keepConfirmations(stepped, own);
    checkAsked(stepped);
  }

  /** The quorum may change while a confirmed read waits for the commit of an offer. */
  private static void keepConfirmations(Stepped stepped, Leadership own) {
    if (stepped.after().role() instanceof Role.Leader leader) {
      for (ReadRounds.Pending held : leader.reads().held()) {
        Asked asked = own.reads.get(held.reader());
        if (asked != null && !asked.wasConfirmed && isConfirmed(stepped, own, held.reader(), asked)) {
          own.reads.put(held.reader(), new Asked(asked.round, asked.leastIndex, true));
        }
      }
    }
  }

  private static void checkAsked(Stepped stepped) {
    if (stepped.after().role() instanceof Role.Leader leader && stepped.after().commitIndex() >= leader.termStartIndex()) {
      ReadRounds reads = leader.reads();
      Law.require(reads.waiting().isEmpty() || reads.isServing(),
          "Confirmed reads: %s lets the reads %s wait without a round in progress", stepped.peer(), reads.waiting());
    }
  }

  /**
   * Whether the refusal answers an append of the same term. A leader of an earlier term is refused with the current term. It may lead that term
   * too by then, but the refusal does not answer its new rounds.
   */
  private static boolean isAnswerToItsTerm(Stepped stepped, RaftMessage.AppendRefused refused) {
    return stepped.received().filter(append -> append.term() == refused.term()).isPresent();
  }

  private Leadership of(PeerId leader, long term) {
    return leaderships.computeIfAbsent(new Term(leader, term), _ -> new Leadership());
  }

  private static void check(Stepped stepped, Leadership own, Reader reader, long readIndex) {
    RaftState after = stepped.after();
    Law.require(after.log().termAt(after.commitIndex()) == after.currentTerm(),
        "Confirmed reads: %s, in term %d, serves reads before an entry of its term is committed", stepped.peer(), after.currentTerm());
    // The network may repeat a follower's question, which is then answered twice.
    Asked asked = reader.replica().equals(stepped.peer()) ? own.reads.remove(reader) : own.reads.get(reader);
    Law.require(asked != null, "Confirmed reads: %s serves %s, which does not wait in term %d", stepped.peer(), reader, after.currentTerm());
    Law.require(readIndex >= asked.leastIndex, "Confirmed reads: %s serves %s, asked at %s, at %d", stepped.peer(), reader, asked, readIndex);
    Law.require(asked.wasConfirmed || isConfirmed(stepped, own, reader, asked),
        "Confirmed reads: %s, in term %d, serves read %d, but no majority has confirmed that it still leads", stepped.peer(), after.currentTerm(),
        reader.readId());
  }

  private static boolean holdsLease(Stepped stepped, Leadership own) {
    long lease = stepped.after().settings().leaseDuration().toNanos();
    return !own.handingOver && own.confirmedNanos.filter(confirmed -> stepped.nowNanos() - confirmed < lease).isPresent();
  }

  /**
   * Whether this step may confirm the leadership: by an answer, or by time if the leader is the only voter. Before a membership change takes
   * effect, the answers of the old majority are counted once more, because they remain valid.
   */
  private static boolean mayRenewLease(Stepped stepped) {
    return stepped.received().isPresent() || stepped.input() instanceof Input.Read || stepped.input() instanceof Input.DeclareLost
        || stepped.after().log().membershipIndex() != stepped.before().log().membershipIndex();
  }

  /** Finds the latest time for which a majority has answered everything that was sent before. */
  private static void renewLease(Stepped stepped, Leadership own) {
    Membership membership = stepped.before().log().membership();
    Map<PeerId, Long> moments = new HashMap<>();
    own.answered.forEach((voter, round) -> moments.put(voter, own.askedNanos.getOrDefault(round, Long.MIN_VALUE)));
    moments.put(stepped.peer(), stepped.nowNanos());
    for (long moment : moments.values()) {
      if (moment > own.confirmedNanos.orElse(Long.MIN_VALUE)
          && Law.isQuorum(membership, stepped.before().lostNodes(), voter -> moments.getOrDefault(voter, Long.MIN_VALUE) >= moment)) {
        own.confirmedNanos = Optional.of(moment);
      }
    }
  }

  private static boolean isConfirmed(Stepped stepped, Leadership own, Reader reader, Asked asked) {
    Predicate<PeerId> confirms = voter ->
        voter.equals(stepped.peer()) || voter.equals(reader.replica()) || own.answered.getOrDefault(voter, 0L) > asked.round;
    // The same answer may have committed a membership change.
    return stepped.isQuorum(stepped.before().membership(), confirms) || stepped.isQuorum(stepped.after().membership(), confirms);
  }
}
