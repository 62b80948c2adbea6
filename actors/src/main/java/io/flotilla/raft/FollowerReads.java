package io.flotilla.raft;

import java.util.ArrayList;
import java.util.List;

/**
 * How a follower serves a linearizable read (thesis §6.4). It asks the leader for a read index, and waits until it has committed
 * that index. Each read has its own question, because an earlier one may have been answered before the read arrived.
 * {@link Reads} has the leader's side.
 *
 * <p>Nothing is repeated. A read that takes too long is refused, and its router asks the leader.
 *
 * <p>A follower also refuses a read if it has not caught up, or if its leader changes. Read ids start at a random number,
 * so a late reply cannot serve a read after a restart.
 */
final class FollowerReads {
  private FollowerReads() {}

  static Step onRead(RaftState state, Input.Read read, long nowNanos) {
    if (read.mode() != Input.ReadMode.READ_INDEX_ANYWHERE || !state.hasCaughtUp()) {
      return Step.to(state, new Effect.ReadRefused(List.of(read.readId()), state.leaderId()));
    }
    List<LocalReads.Asked> asked = new ArrayList<>(state.localReads().asked());
    asked.add(new LocalReads.Asked(read.readId(), nowNanos, LocalReads.Asked.UNKNOWN));
    return Step.to(withAsked(state, asked), new Effect.Send(state.leaderId().orElseThrow(),
        new RaftMessage.AskReadIndex(state.currentTerm(), state.self(), read.readId())));
  }

  static Step onReadIndex(RaftState state, RaftMessage.ReadIndex answer) {
    List<LocalReads.Asked> asked = new ArrayList<>(state.localReads().asked());
    asked.replaceAll(read -> read.readId() == answer.readId()
        ? new LocalReads.Asked(read.readId(), read.askedNanos(), answer.readIndex()) : read);
    Step committed = Following.onCommitted(withAsked(state, asked), answer.commitIndex());
    boolean isOffer = answer.readIndex() > answer.commitIndex();
    return isOffer ? committed.then(next -> FollowerCommit.onOffer(next, answer.readIndex())) : committed;
  }

  /** Ends each step: serves the reads whose index is committed, and refuses those that would wait in vain. */
  static Step review(RaftState before, Step step, long nowNanos) {
    RaftState state = step.next();
    boolean hasLostLeader = state.currentTerm() != before.currentTerm() || !state.leaderId().equals(before.leaderId());
    Step settled = state.localReads().asked().isEmpty() ? step : step.then(next -> settle(next, hasLostLeader, nowNanos));
    return hasLostLeader ? new Step(settled.next().withLocalReads(LocalReads.NONE), settled.effects()) : settled;
  }

  private static Step settle(RaftState state, boolean hasLostLeader, long nowNanos) {
    List<Long> ready = new ArrayList<>();
    List<Long> refused = new ArrayList<>();
    List<LocalReads.Asked> waiting = new ArrayList<>();
    for (LocalReads.Asked read : state.localReads().asked()) {
      if (read.readIndex() <= state.commitIndex()) {
        ready.add(read.readId());
      } else if (hasLostLeader || nowNanos - read.askedNanos() >= state.settings().electionTimeoutMin().toNanos()) {
        refused.add(read.readId());
      } else {
        waiting.add(read);
      }
    }
    Step step = Step.to(withAsked(state, waiting));
    Step served = ready.isEmpty() ? step : step.and(new Effect.ReadReady(ready, state.commitIndex()));
    return refused.isEmpty() ? served : served.and(new Effect.ReadRefused(refused, state.leaderId()));
  }

  private static RaftState withAsked(RaftState state, List<LocalReads.Asked> asked) {
    return state.withLocalReads(state.localReads().withAsked(asked));
  }
}
