package io.flotilla.raft.actor;

import static io.flotilla.raft.Checks.check;

import io.flotilla.raft.Effect;
import io.flotilla.raft.Input;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The clients that wait for their commands, from the arrival of a command until it is sent to the state machine. Also counts the bytes of all
 * commands that are not yet applied. Not thread-safe.
 */
final class WaitingProposals {
  /** A command in flight. {@code bytes} counts towards the node's limit. */
  private record Waiting(long requestId, ActorRef<Replies> replyTo, long bytes) {}

  /** The command is in the log, but not yet committed. */
  private record Accepted(long index, long term, Waiting waiting) {}

  /** The command is committed, and was sent to the state machine. */
  private record Applying(long index, long bytes) {}

  private final Map<Long, Waiting> submitted = new HashMap<>();
  private final Deque<Accepted> accepted = new ArrayDeque<>();
  private final Deque<Applying> applying = new ArrayDeque<>();
  private long nextProposalId;
  private long inFlightBytes;

  /** Size of the commands that are accepted but not yet applied. */
  long inFlightBytes() {
    return inFlightBytes;
  }

  /** The number of bytes that a command counts while it is in flight. */
  static long costOf(Request.Propose propose) {
    return (long) propose.command().length + LogEntry.OVERHEAD_BYTES;
  }

  Input.Proposal submit(Request.Propose propose, Optional<Input.Origin> origin, ActorRef<Replies> replyTo) {
    long proposalId = nextProposalId++;
    submitted.put(proposalId, new Waiting(propose.requestId(), replyTo, costOf(propose)));
    inFlightBytes += costOf(propose);
    return new Input.Proposal(proposalId, propose.command(), origin);
  }

  void onAccepted(Effect.Accepted effect) {
    long index = effect.firstIndex();
    for (Input.Proposal proposal : effect.proposals()) {
      accepted.add(new Accepted(index, effect.term(), submitted.remove(proposal.proposalId())));
      index++;
    }
  }

  void onRefused(Effect.Refused effect) {
    ReplyBatches replies = new ReplyBatches();
    for (Input.Proposal proposal : effect.proposals()) {
      Waiting waiting = submitted.remove(proposal.proposalId());
      inFlightBytes -= waiting.bytes;
      replies.add(waiting.replyTo, new Reply.NotLeader(waiting.requestId));
    }
    replies.send();
  }

  /** The clients that wait for these entries. From now on the state machine's actor replies to them. */
  List<StateMachineActor.WaitingProposal> onCommitted(List<LogEntry> entries) {
    List<StateMachineActor.WaitingProposal> ready = new ArrayList<>();
    ReplyBatches replies = new ReplyBatches();
    long firstIndex = entries.getFirst().index();
    while (!accepted.isEmpty() && accepted.getFirst().index <= entries.getLast().index()) {
      Accepted head = accepted.removeFirst();
      Waiting waiting = head.waiting;
      check(head.index >= firstIndex, "waiting index %d >= first committed index %d", head.index, firstIndex);
      if (entries.get((int) (head.index - firstIndex)).term() == head.term) {
        ready.add(new StateMachineActor.WaitingProposal(head.index, waiting.requestId, waiting.replyTo));
        applying.add(new Applying(head.index, waiting.bytes));
      } else {
        // In the step in which it loses its leadership, this replica may commit the next leader's entry at this index.
        inFlightBytes -= waiting.bytes;
        replies.add(waiting.replyTo, new Reply.OutcomeUnknown(waiting.requestId));
      }
    }
    replies.send();
    return ready;
  }

  void onApplied(long lastApplied) {
    while (!applying.isEmpty() && applying.getFirst().index <= lastApplied) {
      inFlightBytes -= applying.removeFirst().bytes;
    }
  }

  /** Replies that the outcome of the uncommitted commands is unknown. The next leader may commit or replace them. */
  void onLeadershipLost() {
    ReplyBatches replies = new ReplyBatches();
    for (Accepted lost : accepted) {
      inFlightBytes -= lost.waiting.bytes;
      replies.add(lost.waiting.replyTo, new Reply.OutcomeUnknown(lost.waiting.requestId));
    }
    accepted.clear();
    onApplied(Long.MAX_VALUE); // Otherwise a stalled state machine would keep the room of the node's other leaders.
    replies.send();
  }
}
