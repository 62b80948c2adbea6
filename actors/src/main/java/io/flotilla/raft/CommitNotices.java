package io.flotilla.raft;

import java.time.Duration;

/**
 * A follower usually learns of a commit with the next append or heartbeat. That is too late for its watchers, and for a query that
 * must see its node's last write. So such a follower asks for a notice of each commit. A lost message costs only time.
 */
final class CommitNotices {
  private static final long RENEWAL_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long LASTS_NANOS = Duration.ofSeconds(30).toNanos();

  private CommitNotices() {}

  static Step onCommitsAwaited(RaftState state, long nowNanos) {
    boolean follows = state.role() instanceof Role.Follower && state.leaderId().isPresent();
    if (!follows || hasAsked(state, state.self(), nowNanos - RENEWAL_NANOS)) {
      return Step.to(state);
    }
    return Step.to(state.withLocalReads(state.localReads().withNoticesFor(state.self(), nowNanos)),
        new Effect.Send(state.leaderId().orElseThrow(), new RaftMessage.AskCommitNotices(state.currentTerm(), state.self())));
  }

  /** A follower that has got no notices so far may already have missed a commit. */
  static Step onAsk(RaftState state, RaftMessage.AskCommitNotices ask, long nowNanos) {
    if (!(state.role() instanceof Role.Leader leader) || !leader.followers().containsKey(ask.followerId())) {
      return Step.to(state);
    }
    Step noted = Step.to(state.withLocalReads(state.localReads().withNoticesFor(ask.followerId(), nowNanos)));
    boolean isNew = !areWantedBy(state, ask.followerId(), nowNanos);
    return isNew && Reads.knowsWhatIsCommitted(state, leader) ? noted.and(noticeFor(state, ask.followerId())) : noted;
  }

  /** The leader has just committed. It sends the notices before it applies, so that they arrive before the replies to writes. */
  static Step send(RaftState state, long nowNanos) {
    Step step = Step.to(state);
    for (PeerId follower : Replication.leader(state).followers().keySet()) {
      boolean commitsItself = Replication.leader(state).offers().covers(follower, state.commitIndex());
      if (areWantedBy(state, follower, nowNanos) && !commitsItself) {
        step = step.and(noticeFor(state, follower));
      }
    }
    return step;
  }

  static boolean areWantedBy(RaftState state, PeerId follower, long nowNanos) {
    return hasAsked(state, follower, nowNanos - LASTS_NANOS);
  }

  private static boolean hasAsked(RaftState state, PeerId follower, long sinceNanos) {
    Long askedNanos = state.localReads().noticesAskedNanos().get(follower);
    return askedNanos != null && askedNanos - sinceNanos > 0;
  }

  private static Effect noticeFor(RaftState state, PeerId follower) {
    return new Effect.Send(follower, new RaftMessage.CommitNotice(state.currentTerm(), state.self(), state.commitIndex()));
  }
}
