package io.flotilla.raft.actor;

import io.flotilla.raft.LogEntry;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.StateMachineActor.WaitingProposal;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The commands of this node that its follower answers, from the offer that names their indexes until their commit. The leader
 * answers all of them too, so any of them may be forgotten. Not thread-safe.
 */
final class EarlyAnswers {
  private record Router(long runId, ActorRef<Replies> replyTo) {}

  private record Expected(long term, WaitingProposal proposal) {}

  /** A follower that is further behind would answer later than the leader. */
  private static final int MAX_EXPECTED = 16_384;

  private final NavigableMap<Long, Expected> byIndex = new TreeMap<>();
  private Optional<Router> router = Optional.empty();

  void onAsked(Request.AnswerEarly request, ActorRef<Replies> replyTo) {
    router = Optional.of(new Router(request.runId(), replyTo));
  }

  void onOffer(RaftMessage.Offer offer) {
    if (router.isEmpty() || byIndex.size() >= MAX_EXPECTED) {
      return;
    }
    for (RaftMessage.ProposalIndex proposal : offer.proposals()) {
      if (proposal.runId() == router.get().runId) {
        long replyId = Request.AnswerEarly.flip(proposal.requestId());
        byIndex.put(proposal.index(), new Expected(offer.term(), new WaitingProposal(proposal.index(), replyId, router.get().replyTo)));
      }
    }
  }

  /** The commands among these entries. An offer may arrive after its entries were applied, or after a later leader replaced them. */
  List<WaitingProposal> onCommitted(List<LogEntry> entries) {
    List<WaitingProposal> ready = new ArrayList<>();
    while (!byIndex.isEmpty() && byIndex.firstKey() <= entries.getLast().index()) {
      Expected expected = byIndex.pollFirstEntry().getValue();
      long position = expected.proposal.index() - entries.getFirst().index();
      if (position >= 0 && entries.get((int) position).term() == expected.term) {
        ready.add(expected.proposal);
      }
    }
    return ready;
  }
}
