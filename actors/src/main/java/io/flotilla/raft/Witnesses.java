package io.flotilla.raft;

import java.util.Optional;
import java.util.SortedSet;

/**
 * How a leader treats a witness: a voter that stores terms and indexes, but no commands (decision 0107).
 *
 * <p>Normally the witness gets only committed entries. So a write is acknowledged only when the data voters have it, which is
 * the output rule of VM-FT. If they do not keep up, the leader goes <em>alone</em>, and commits with the witness. The witness's
 * longer log then records that the other side must not take over, like the test-and-set of VM-FT.
 *
 * <p>These rules only hold messages back, which Raft tolerates at any time. So they cannot break its safety.
 */
final class Witnesses {
  private Witnesses() {}

  /** The last entry that the leader may send to this follower now. */
  static long lastIndexFor(RaftState state, PeerId follower) {
    return follower.isWitness() ? Replication.leader(state).witnessFeed().releasedIndex() : state.log().lastIndex();
  }

  /** Ends each step: decides whether the leader is alone, and sends the witness what it may now have. */
  static Step review(Step step, Input input, long nowNanos) {
    return step.next().role() instanceof Role.Leader leader && leader.hasWitness()
        ? step.then(next -> feed(next, leader, input, nowNanos))
        : step;
  }

  private static Step feed(RaftState state, Role.Leader leader, Input input, long nowNanos) {
    boolean isHeartbeat = input instanceof Input.TimerFired(var timer) && timer == Timer.HEARTBEAT;
    WitnessFeed feed = release(state, maybeSwitch(state, leader.witnessFeed(), isHeartbeat, nowNanos), isHeartbeat);
    if (feed.equals(leader.witnessFeed())) {
      return Step.to(state);
    }
    Step step = Step.to(state.withRole(leader.withWitnessFeed(feed)));
    if (feed.releasedIndex() > leader.witnessFeed().releasedIndex()) {
      for (PeerId follower : leader.followers().keySet()) {
        step = follower.isWitness() ? step.then(next -> sendNews(next, follower, input, nowNanos)) : step;
      }
    }
    return step;
  }

  /** Like each follower, a witness with unanswered appends gets more only when a write of the leader is done. */
  private static Step sendNews(RaftState state, PeerId witness, Input input, long nowNanos) {
    return input instanceof Input.PersistedUpTo
        ? Replication.sendTo(state, witness, nowNanos)
        : Replication.sendIfDue(state, witness, nowNanos);
  }

  private static WitnessFeed maybeSwitch(RaftState state, WitnessFeed feed, boolean isHeartbeat, long nowNanos) {
    boolean keepUp = feed.alone()
        ? storedWithoutWitness(state) >= Math.max(feed.awaitedIndex(), state.catchUpMark().index())
        : state.commitIndex() >= feed.awaitedIndex();
    if (keepUp) {
      return feed.awaiting(state.log().lastIndex(), nowNanos);
    }
    boolean isOverdue = isHeartbeat && nowNanos - feed.sinceNanos() >= state.settings().electionTimeoutMin().toNanos();
    return isOverdue ? feed.goingAlone() : feed;
  }

  private static WitnessFeed release(RaftState state, WitnessFeed feed, boolean isHeartbeat) {
    if (feed.alone()) {
      return feed.releasing(lacksOnlyWitness(state));
    }
    return isHeartbeat ? feed.releasing(state.commitIndex()) : feed;
  }

  /**
   * The last entry on the leader's disk that lacks only the witness for its commit. If the witness got more, it could refuse the
   * leader after a restart, or a data voter that has every acknowledged write.
   */
  private static long lacksOnlyWitness(RaftState state) {
    long withWitness = Quorum.reached(state.membership(), state.lostNodes(),
        voter -> voter.isWitness() ? Long.MAX_VALUE : commandsOf(state, voter));
    return Math.min(state.writes().durableIndex(), withWitness);
  }

  static Optional<Failover> failover(RaftState state) {
    Membership membership = state.membership();
    if (!(state.role() instanceof Role.Leader leader)
        || membership.members().stream().noneMatch(member -> member.isWitness() && membership.isVoter(member))) {
      return Optional.empty();
    }
    // Committed entries may have gone to the witness in a snapshot. The term's first entry outranks all that earlier leaders sent.
    long sentIndex = Math.max(leader.witnessFeed().releasedIndex(), state.commitIndex());
    boolean isReady = !leader.witnessFeed().alone() && storedWithoutWitness(state) >= Math.max(sentIndex, leader.termStartIndex());
    return Optional.of(isReady ? Failover.READY : Failover.WAITING);
  }

  /** The data voters must be a majority. Otherwise a witness with a longer log could block each election. */
  static Optional<String> objectionTo(SortedSet<PeerId> voters) {
    return Quorum.has(Membership.ofVoters(voters), voter -> !voter.isWitness())
        ? Optional.empty()
        : Optional.of("voters = %s: more than half must be data nodes".formatted(voters));
  }

  private static long storedWithoutWitness(RaftState state) {
    return Quorum.reached(state.membership(), state.lostNodes(), voter -> commandsOf(state, voter));
  }

  /** Up to which index the voter's disk has the commands themselves. */
  private static long commandsOf(RaftState state, PeerId voter) {
    if (voter.isWitness()) {
      return 0;
    }
    return voter.equals(state.self()) ? state.writes().durableIndex() : Replication.leader(state).followers().get(voter).heldIndex();
  }
}
