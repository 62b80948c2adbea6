package io.flotilla.raft;

import io.flotilla.raft.ReadRounds.Pending;
import io.flotilla.raft.ReadRounds.Reader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Linearizable reads that need no log entry (§8, thesis §6.4), by ReadIndex or by lease. ReadIndex uses one confirmation round for all waiting
 * reads. A round is a numbered heartbeat. Every answer to it confirms the leadership of the term, even one that refuses the append.
 */
final class Reads {
  /** The followers' questions pile up while a leader cannot commit. It drops the later ones, and they time out. */
  private static final int MAX_WAITING = 4096;

  private Reads() {}

  static Step onRead(RaftState state, Input.Read read, long nowNanos) {
    if (!(state.role() instanceof Role.Leader leader)) {
      return FollowerReads.onRead(state, read, nowNanos);
    }
    Pending pending = arrival(leader, state.self(), read.readId());
    if (read.mode() != Input.ReadMode.LEASE) {
      return awaitRound(state, pending, nowNanos);
    }
    RaftState noted = state.withRole(leader.withOffers(leader.offers().withLeaseRead(nowNanos)));
    return holdsLease(state, leader, nowNanos) ? serve(noted, List.of(pending)) : awaitRound(noted, pending, nowNanos);
  }

  private static Pending arrival(Role.Leader leader, PeerId replica, long readId) {
    return new Pending(new Reader(replica, readId), leader.offers().highestIndex());
  }

  /**
   * The follower was in this term after its read had arrived, and this leader still is. If the two are a quorum, no later
   * leader can have been elected before the read.
   */
  static Step onAskReadIndex(RaftState state, RaftMessage.AskReadIndex ask, long nowNanos) {
    if (!(state.role() instanceof Role.Leader leader) || !leader.followers().containsKey(ask.followerId())) {
      return Step.to(state);
    }
    if (leader.reads().waiting().size() + leader.reads().held().size() >= MAX_WAITING) {
      return Step.to(state);
    }
    Pending pending = arrival(leader, ask.followerId(), ask.readId());
    boolean areQuorum = state.hasQuorum(peer -> peer.equals(state.self()) || peer.equals(ask.followerId()));
    if (areQuorum && knowsWhatIsCommitted(state, leader)) {
      return FollowerCommit.mayOffer(state, ask.followerId(), pending.offeredIndex(), nowNanos)
          ? Step.to(state, answer(state, pending.reader(), pending.offeredIndex())) // The follower commits it by itself.
          : serve(state, List.of(pending));
    }
    return awaitRound(state, pending, nowNanos);
  }

  private static Step awaitRound(RaftState state, Pending read, long nowNanos) {
    Role.Leader leader = Replication.leader(state);
    return maybeBeginRound(state.withRole(leader.withReads(leader.reads().withWaiting(read))), nowNanos);
  }

  private static boolean holdsLease(RaftState state, Role.Leader leader, long nowNanos) {
    ReadRounds reads = leader.reads();
    return knowsWhatIsCommitted(state, leader) && !reads.leaseForfeited() && reads.confirmedNanos()
        .map(confirmed -> nowNanos - confirmed < state.settings().leaseDuration().toNanos()).orElse(false);
  }

  /** A leader may lack the commit index of its predecessor until its own no-op is committed (§8). */
  static boolean knowsWhatIsCommitted(RaftState state, Role.Leader leader) {
    return state.commitIndex() >= leader.termStartIndex();
  }

  /** Starts a round for the waiting reads. If too many are in progress, they wait for the end of one. */
  static Step maybeBeginRound(RaftState state, long nowNanos) {
    if (!(state.role() instanceof Role.Leader leader) || leader.reads().waiting().isEmpty()
        || !leader.reads().hasRoom(nowNanos) || !knowsWhatIsCommitted(state, leader)) {
      return Step.to(state);
    }
    return Replication.sendHeartbeats(withNextRound(state, leader, nowNanos), followersToAsk(state, leader, nowNanos))
        .then(next -> maybeConfirm(next, nowNanos));
  }

  /**
   * A round that closely follows the previous one goes only to a quorum that has answered that one. If one of them is late, the next heartbeat
   * repeats the round to all followers.
   */
  private static Collection<PeerId> followersToAsk(RaftState state, Role.Leader leader, long nowNanos) {
    if (nowNanos - leader.reads().roundStartedNanos() < state.settings().heartbeatInterval().toNanos()) {
      List<PeerId> asked = new ArrayList<>();
      for (PeerId voter : answerersOfRound(state, leader)) {
        asked.add(voter);
        if (state.hasQuorum(peer -> peer.equals(state.self()) || asked.contains(peer))) {
          return asked;
        }
      }
    }
    return leader.followers().keySet();
  }

  /** The voters that have answered the latest round, the quickest first. A witness is last, because it is often far away. */
  private static List<PeerId> answerersOfRound(RaftState state, Role.Leader leader) {
    List<PeerId> answerers = new ArrayList<>();
    leader.followers().forEach((peer, progress) -> {
      if (progress.acknowledgedRound() >= leader.reads().round() && state.membership().isVoter(peer)) {
        answerers.add(peer);
      }
    });
    answerers.sort(Comparator.comparingLong(peer -> peer.isWitness() ? Long.MAX_VALUE : leader.followers().get(peer).lastHeardNanos()));
    return answerers;
  }

  /**
   * Called before each heartbeat. If no read waits for a round, starts a new one, which renews the lease.
   *
   * <p>Otherwise the heartbeat repeats the current round, and the leader checks here whether that round is confirmed. It cannot rely on answers
   * alone: 1. A round is sent to n2 and n3. 2. C_new, which contains only n1, is committed before they answer. 3. No follower is left whose
   * answer would complete the round.
   */
  static Step renewRound(RaftState state, long nowNanos) {
    Role.Leader leader = Replication.leader(state);
    return !leader.reads().isServing()
        ? Step.to(withNextRound(state, leader, nowNanos)).then(next -> maybeConfirm(next, nowNanos))
        : maybeConfirm(state, nowNanos);
  }

  private static RaftState withNextRound(RaftState state, Role.Leader leader, long nowNanos) {
    return state.withRole(leader.withReads(leader.reads().next(knowsWhatIsCommitted(state, leader), nowNanos)));
  }

  /** Once a quorum has answered a round or a later one, its reads may see everything that is committed by now. */
  static Step maybeConfirm(RaftState state, long nowNanos) {
    if (!(state.role() instanceof Role.Leader leader)) {
      return Step.to(state);
    }
    ReadRounds reads = leader.reads();
    if (reads.open().isEmpty() || !isAnswered(state, leader, reads.open().getFirst().number())) {
      return Step.to(state);
    }
    return serve(state.withRole(leader.withReads(reads.confirmed(nowNanos))), reads.open().getFirst().readers())
        .then(next -> maybeConfirm(next, nowNanos))
        .then(next -> maybeBeginRound(next, nowNanos));
  }

  private static boolean isAnswered(RaftState state, Role.Leader leader, long round) {
    return state.hasQuorum(peer -> peer.equals(state.self()) || leader.followers().get(peer).acknowledgedRound() >= round);
  }

  /** The leader has committed more, perhaps an offer that reads wait for. */
  static Step onCommitted(RaftState state) {
    Role.Leader leader = Replication.leader(state);
    List<Pending> held = leader.reads().held();
    return held.isEmpty() ? Step.to(state) : serve(state.withRole(leader.withReads(leader.reads().withHeld(List.of()))), held);
  }

  /** Serves confirmed reads. One that follows an offer waits for its commit. Otherwise it could miss a write that a follower has answered. */
  private static Step serve(RaftState state, List<Pending> reads) {
    long readIndex = state.commitIndex();
    List<Effect> effects = new ArrayList<>();
    List<Long> own = new ArrayList<>();
    List<Pending> early = new ArrayList<>();
    for (Pending read : reads) {
      if (read.offeredIndex() > readIndex) {
        early.add(read);
      } else if (read.reader().replica().equals(state.self())) {
        own.add(read.reader().readId());
      } else {
        effects.add(answer(state, read.reader(), readIndex));
      }
    }
    if (!own.isEmpty()) {
      effects.add(new Effect.ReadReady(own, readIndex));
    }
    return new Step(early.isEmpty() ? state : hold(state, early), effects);
  }

  private static RaftState hold(RaftState state, List<Pending> reads) {
    Role.Leader leader = Replication.leader(state);
    List<Pending> held = new ArrayList<>(leader.reads().held());
    held.addAll(reads);
    return state.withRole(leader.withReads(leader.reads().withHeld(held)));
  }

  private static Effect answer(RaftState state, Reader reader, long readIndex) {
    return new Effect.Send(reader.replica(),
        new RaftMessage.ReadIndex(state.currentTerm(), state.self(), reader.readId(), readIndex, state.commitIndex()));
  }

  /**
   * Ends lease reads for this term. The leader tells its successor to campaign at once, but leases rely on voters that wait for an election
   * timeout.
   */
  static RaftState forfeitLease(RaftState state) {
    Role.Leader leader = Replication.leader(state);
    return state.withRole(leader.withReads(leader.reads().withoutLease()));
  }
}
