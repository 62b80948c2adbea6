package io.flotilla.raft.actor;

import io.flotilla.raft.Input;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Takes the commands of a replica's clients, and knows who waits for each entry. {@link CommandFilter} and {@link HeldRefusals} refuse
 * commands. {@link WaitingProposals} has those that a leader answers, and {@link EarlyAnswers} those of a follower. Not thread-safe.
 */
record ClientCommands(CommandFilter filter, HeldRefusals heldRefusals, WaitingProposals proposals, EarlyAnswers earlyAnswers) {
  static ClientCommands of(ReplicaSpec replica, NodeBudget.Share budget) {
    CommandFilter filter = new CommandFilter(replica, budget);
    return new ClientCommands(filter, new HeldRefusals(filter), new WaitingProposals(), new EarlyAnswers());
  }

  /** The proposal for the core, unless the command is refused. */
  Optional<Input.Proposal> admit(RaftState state, long stateBytes, Request.Propose propose, Optional<Input.Origin> origin,
      ActorRef<Replies> replyTo, ReplyBatches refusals) {
    Optional<Reply> refusal = filter.maybeRefuse(state, propose, stateBytes, inFlightBytes());
    if (refusal.isPresent()) {
      heldRefusals.maybeHold(state, propose, refusal.get(), replyTo).ifPresent(reply -> refusals.add(replyTo, reply));
      return Optional.empty();
    }
    return Optional.of(proposals.submit(propose, origin, replyTo));
  }

  long inFlightBytes() {
    return proposals.inFlightBytes();
  }

  /** The clients that the state machine must answer. */
  List<StateMachineActor.WaitingProposal> onCommitted(List<LogEntry> entries) {
    List<StateMachineActor.WaitingProposal> own = proposals.onCommitted(entries);
    return own.isEmpty() ? earlyAnswers.onCommitted(entries) : own;
  }

  void onProgressed(StateMachineActor.Progressed progressed) {
    filter.use(progressed.check());
    heldRefusals.onApplied(progressed.lastApplied());
    proposals.onApplied(progressed.lastApplied());
  }

  void onLeadershipLost() {
    heldRefusals.onLeadershipLost();
    proposals.onLeadershipLost();
  }
}
