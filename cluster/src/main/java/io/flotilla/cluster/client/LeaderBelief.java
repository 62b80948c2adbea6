package io.flotilla.cluster.client;

import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import java.util.Optional;

/**
 * What a client believes about the leader of one group. A wrong belief only delays requests. It never causes wrong replies. Immutable. Time is a
 * parameter, in the router's ticks.
 *
 * @param leader the node whose replica last claimed to be the leader
 * @param term the term of that leader
 * @param isSilent whether the leader has unanswered requests and has sent nothing for a while
 * @param heardTick when the leader last sent anything
 * @param askedTick when all replicas were last asked whether they are the leader
 */
record LeaderBelief(Optional<String> leader, long term, boolean isSilent, long heardTick, long askedTick) {
  static final LeaderBelief NONE = new LeaderBelief(Optional.empty(), 0, false, 0, Long.MIN_VALUE / 2);

  /** Longer than a round trip within a data centre, but short compared with an election. */
  private static final int TICKS_BETWEEN_QUESTIONS = 2;

  boolean isLeader(String node) {
    return leader.isPresent() && leader.get().equals(node);
  }

  /** The node to send requests to. Empty: requests must wait until a replica claims to be the leader. */
  Optional<String> target() {
    return isSilent ? Optional.empty() : leader;
  }

  /**
   * A replica claims to be the leader. A deposed leader also claims this until it learns about the next one, so while a leader is known, only a
   * higher term counts.
   */
  LeaderBelief onClaim(String node, long claimedTerm, long tick) {
    return leader.isPresent() && claimedTerm <= term ? onHeard(node, tick)
        : new LeaderBelief(Optional.of(node), claimedTerm, false, tick, askedTick);
  }

  /** A replica sent any reply. */
  LeaderBelief onHeard(String node, long tick) {
    return isLeader(node) ? new LeaderBelief(leader, term, false, tick, askedTick) : this;
  }

  /** A replica replied to a request. A denial of a stale query says nothing about the leader. */
  LeaderBelief onReply(String node, GroupRequest request, Reply reply) {
    boolean denies = reply instanceof Reply.NotLeader || reply instanceof Reply.OutcomeUnknown;
    return denies && !request.isStale() ? onDenial(node) : this;
  }

  /** A replica replied that it is not the leader. */
  LeaderBelief onDenial(String node) {
    return leader.filter(node::equals).isPresent() ? new LeaderBelief(Optional.empty(), term, false, heardTick, askedTick) : this;
  }

  /** The leader has not answered a request that was sent at {@code sentTick}. */
  LeaderBelief onOwedAnswer(long sentTick, long tick, long silenceTicks) {
    return isSilent || tick - Math.max(heardTick, sentTick) < silenceTicks ? this : new LeaderBelief(leader, term, true, heardTick, askedTick);
  }

  boolean hasOtherLeaderThan(LeaderBelief before) {
    return term != before.term || !leader.equals(before.leader);
  }

  boolean isTimeToAsk(long tick) {
    return target().isEmpty() && tick - askedTick >= TICKS_BETWEEN_QUESTIONS;
  }

  LeaderBelief onAsked(long tick) {
    return new LeaderBelief(leader, term, isSilent, heardTick, tick);
  }
}
