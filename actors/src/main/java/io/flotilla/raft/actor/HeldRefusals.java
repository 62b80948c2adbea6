package io.flotilla.raft.actor;

import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The commands that a leader's check has refused while it may be outdated. A follower can apply the raise of a level before its
 * leader, and its node may then use the new level. So a refusal waits until the leader has applied all that the sender may have
 * seen. An immediate retry would not do, because a busy leader is always behind its latest offer. Not thread-safe.
 */
final class HeldRefusals {
  private record Held(long awaitedIndex, Request.Propose propose, ActorRef<Replies> replyTo) {}

  private static final long MAX_BYTES = 1 << 20;

  private final CommandFilter filter;
  private final Deque<Held> held = new ArrayDeque<>();
  private long heldBytes;

  HeldRefusals(CommandFilter filter) {
    this.filter = filter;
  }

  /** Takes any refusal of {@link CommandFilter}. Returns the reply to send now, unless it must wait. */
  Optional<Reply> maybeHold(RaftState state, Request.Propose propose, Reply refusal, ActorRef<Replies> replyTo) {
    if (!RaftClientProtocol.isRefusedByCheck(refusal) || !(state.role() instanceof Role.Leader leader)) {
      return Optional.of(refusal);
    }
    long visibleIndex = Math.max(state.commitIndex(), leader.offers().highestIndex());
    if (visibleIndex <= state.lastApplied()) {
      return Optional.of(refusal);
    }
    if (heldBytes >= MAX_BYTES) {
      return Optional.of(new Reply.Overloaded(propose.requestId(), false));
    }
    held.add(new Held(visibleIndex, propose, replyTo));
    heldBytes += WaitingProposals.costOf(propose);
    return Optional.empty();
  }

  /** Checks the commands again. The sender repeats one that passes now. */
  void onApplied(long lastApplied) {
    while (!held.isEmpty() && held.getFirst().awaitedIndex <= lastApplied) {
      answerFirst(filter.maybeRefuseMalformed(held.getFirst().propose));
    }
  }

  void onLeadershipLost() {
    while (!held.isEmpty()) {
      answerFirst(Optional.empty());
    }
  }

  private void answerFirst(Optional<Reply> refusal) {
    Held first = held.removeFirst();
    heldBytes -= WaitingProposals.costOf(first.propose);
    first.replyTo.tell(new Replies(List.of(refusal.orElse(new Reply.NotLeader(first.propose.requestId())))));
  }
}
